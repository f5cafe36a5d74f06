# Restarts a cluster that has lost quorum for good, from its most advanced node. See docs/cluster-galera.md.
- name: Bootstrap the most advanced node
  hosts: carrinho
  gather_facts: false
  vars:
    lost: "{{ carrinho_lost | default('') | split(',') | select }}"
  tasks:
    - name: Find the hosts that answer
      ansible.builtin.ping:
      register: contact
      ignore_unreachable: true

    - name: Refuse unless exactly the lost hosts are silent
      ansible.builtin.assert:
        that: ansible_play_hosts | length == members | length and silent | sort == lost | sort
        fail_msg: >-
          Every host must answer, unless carrinho_lost names it. Silent: {{ silent | join(',') or 'none' }}. Named as lost: {{ lost | join(',') or 'none' }}.
          A silent host may have newer writes, or still serve behind a network fault.
        quiet: true
      vars:
        silent: "{{ members | map('extract', hostvars) | selectattr('contact.unreachable', 'defined') | map(attribute='inventory_hostname') }}"

    - name: Leave out the lost hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname in lost

    - name: Recover with the others
      any_errors_fatal: true
      block:
        - name: Ask the database node
          ansible.builtin.import_tasks: tasks/ask-node.yml

        - name: Refuse while a node has quorum
          ansible.builtin.assert:
            that: node_status != 'Primary'
            fail_msg: "{{ inventory_hostname }} has quorum, so there is nothing to recover. site.yml starts the other nodes."
            quiet: true

        # A node that waits for its peers may ignore the request to stop. Every commit is on its disk, so killing it loses nothing.
        - name: Stop the nodes # noqa: command-instead-of-module
          ansible.builtin.shell: |
            systemctl stop --no-block mariadb
            systemctl kill --signal=KILL mariadb
            systemctl stop mariadb
          changed_when: true

        - name: Read each node's last transaction
          ansible.builtin.command: runuser -u mysql -- galera_recovery
          register: recovery
          changed_when: false
          failed_when: recovery.stdout is not search('=[0-9a-f-]{36}:-?\d+')

        - name: Record it
          ansible.builtin.set_fact:
            history: "{{ recovery.stdout | regex_search('[0-9a-f-]{36}') }}"
            seqno: "{{ recovery.stdout | regex_search('(?<=:)-?\\d+') | int }}"

        - name: Choose the most advanced node
          ansible.builtin.set_fact:
            histories: "{{ nodes | map(attribute='history') | unique }}"
            best: "{{ nodes | sort(attribute='seqno', reverse=true) | map(attribute='inventory_hostname') | first | default('') }}"
          vars:
            nodes: "{{ members | difference(lost) | map('extract', hostvars) | selectattr('seqno', '>=', 0) }}"

        - name: Require one history
          ansible.builtin.assert:
            that: histories | length == 1
            success_msg: "{{ inventory_hostname }} is at transaction {{ seqno }}, and {{ best }} is the most advanced."
            fail_msg: No node has data, or they belong to different clusters. {{ inventory_hostname }} is at {{ history }}:{{ seqno }}.

        - name: Forget the former members
          ansible.builtin.file: { path: /var/lib/mysql/gvwstate.dat, state: absent }

        - name: Bootstrap it
          when: inventory_hostname == best
          block:
            - name: Allow it to bootstrap
              ansible.builtin.lineinfile: { path: /var/lib/mysql/grastate.dat, regexp: ^safe_to_bootstrap, line: "safe_to_bootstrap: 1" }
            - name: Start it alone
              ansible.builtin.command: galera_new_cluster
              changed_when: true

        - name: Join the other nodes
          ansible.builtin.import_tasks: tasks/join-node.yml
