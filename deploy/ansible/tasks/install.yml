- name: Install Debian's packages
  ansible.builtin.apt:
    name: "{{ packages }}"
    install_recommends: false
    cache_valid_time: 3600
  vars:
    packages: [ca-certificates, galera-4, glusterfs-server, haproxy, keepalived, libdbd-mariadb-perl, mariadb-backup, mariadb-server,
               nftables, nodejs, npm, openssl, socat, unzip]

- name: Create the users
  ansible.builtin.user:
    name: "{{ item.name }}"
    uid: "{{ item.uid | default(omit) }}"
    system: true
    create_home: false
    shell: /usr/sbin/nologin
  loop:
    # It owns the pictures, so its id is the same on every host.
    - { name: carrinho, uid: 900 }
    - { name: galera-agent }

- name: Create the folders
  ansible.builtin.file: { path: "{{ item.key }}", state: directory, mode: "{{ item.value }}" }
  loop: "{{ folders | dict2items }}"
  vars:
    folders:
      /etc/carrinho: "0755"
      /etc/systemd/system/keepalived.service.d: "0755"
      /var/backups/carrinho: "0700"

- name: Install the scripts
  ansible.builtin.copy: { src: "{{ item }}", dest: /usr/local/bin/, mode: "0755" }
  loop: [carrinho, "{{ shared_files }}/galera-agent", "{{ shared_files }}/drop-connections"]

- name: Install the units
  ansible.builtin.copy: { src: "{{ item.src }}", dest: "/etc/systemd/system/{{ item.dest | default('') }}", mode: "0644" }
  loop:
    - src: systemd/
    - src: "{{ playbook_dir }}/../carrinho.service"
    - src: "{{ shared_files }}/galera-agent.service"
    - src: "{{ shared_files }}/keepalived-override.conf"
      dest: keepalived.service.d/carrinho.conf

- name: Load the units
  ansible.builtin.systemd_service: { daemon_reload: true }

- name: Copy the release
  ansible.builtin.copy: { src: "{{ carrinho_package }}", dest: "{{ release_folder }}/", mode: "0644", directory_mode: "0755" }

- name: Install the release beside the running one
  ansible.builtin.command:
    argv: [npm, install, --prefix=., --ignore-scripts, --no-audit, --no-fund, "./{{ carrinho_package | basename }}"]
    chdir: "{{ release_folder }}"
    creates: node_modules/.package-lock.json
