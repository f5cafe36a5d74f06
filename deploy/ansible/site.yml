# Builds, changes, upgrades or repairs a cluster of three hosts. See docs/cluster-galera.md.
- name: Install and configure all hosts, and start what is not running
  hosts: carrinho
  gather_subset: [min]
  any_errors_fatal: true
  force_handlers: true
  tasks:
    - name: Inspect the hosts
      ansible.builtin.import_tasks: tasks/inspect.yml
    - name: Install the packages and the release
      ansible.builtin.import_tasks: tasks/install.yml
    - name: Share the secrets
      ansible.builtin.import_tasks: tasks/secrets.yml
    - name: Set up the firewall
      ansible.builtin.import_tasks: tasks/firewall.yml
    - name: Set up Galera
      ansible.builtin.import_tasks: tasks/database.yml
    - name: Set up GlusterFS
      ansible.builtin.import_tasks: tasks/pictures.yml
    - name: Set up HAProxy and Keepalived
      ansible.builtin.import_tasks: tasks/balancer.yml
    - name: Set up the web server
      ansible.builtin.import_tasks: tasks/web.yml
  handlers:
    - name: Reload HAProxy
      ansible.builtin.systemd_service: { name: haproxy, state: reloaded }
    - name: Reload Keepalived
      ansible.builtin.systemd_service: { name: keepalived, state: reloaded }

- name: Restart what has changed, one host at a time
  hosts: carrinho
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  tasks:
    - name: Switch to the release
      ansible.builtin.file: { src: "{{ release }}", dest: /opt/carrinho, state: link }
    - name: Switch to the settings
      ansible.builtin.copy: { remote_src: true, src: /etc/carrinho/new.env, dest: /etc/carrinho.env, mode: "0600" }
      diff: false
    - name: Restart the services
      ansible.builtin.include_tasks: tasks/restart.yml
      loop:
        - unit: mariadb
          files: /etc/mysql/mariadb.conf.d/7?-carrinho*.cnf
        - unit: galera-agent
          files: /usr/local/bin/galera-agent /etc/systemd/system/galera-agent.service
        - unit: carrinho
          files: /opt/carrinho /etc/carrinho.env /etc/systemd/system/carrinho.service /etc/systemd/system/carrinho.service.d/*
      loop_control: { loop_var: service, label: "{{ service.unit }}" }
    - name: Wait until the web server is ready, which `journalctl -u carrinho` explains
      ansible.builtin.command: carrinho healthcheck --ready
      changed_when: false
      retries: 30
      delay: 1

- name: Finish
  hosts: carrinho
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Apply the migrations that were held back
      ansible.builtin.import_tasks: tasks/migrate.yml
    - name: Delete other releases
      ansible.builtin.command: find /opt/carrinho-releases -mindepth 1 -maxdepth 1 ! -path {{ release_folder }} -print -exec rm -r {} +
      register: deleted
      changed_when: deleted.stdout != ''
    - name: Wait until every host has all data
      ansible.builtin.import_tasks: tasks/wait-until-redundant.yml
    - name: Check the cluster
      ansible.builtin.command: carrinho status --strict
      changed_when: false
      retries: 6
