- name: Install the certificate that the nodes share
  ansible.builtin.copy:
    content: "{{ secrets.database_certificate }}\n"
    dest: /etc/carrinho/database.pem
    group: mysql
    mode: "0640"
  no_log: true
  diff: false

- name: Install its public part, which clients trust
  ansible.builtin.copy:
    content: "{{ secrets.database_certificate | regex_search('(?s)-----BEGIN CERTIFICATE.*') }}\n"
    dest: /etc/carrinho/database.crt
    mode: "0644"

- name: Install Galera's settings
  ansible.builtin.copy: { src: "{{ shared_files }}/galera.cnf", dest: /etc/mysql/mariadb.conf.d/70-carrinho.cnf, mode: "0644" }

- name: Write this node's settings
  ansible.builtin.template: { src: node.cnf.j2, dest: /etc/mysql/mariadb.conf.d/71-carrinho-node.cnf, mode: "0644" }

- name: Create the cluster
  ansible.builtin.command: galera_new_cluster
  when: not has_quorum
  run_once: true
  changed_when: true

- name: Join the other nodes
  ansible.builtin.import_tasks: join-node.yml

- name: Look for the accounts
  ansible.builtin.command: mariadb -NBe "select 1 from mysql.user where user = 'galera-agent'"
  register: agent_account
  run_once: true
  changed_when: false

- name: Create the database and the accounts
  ansible.builtin.command:
    cmd: mariadb
    stdin: |
      create database if not exists carrinho character set utf8mb4;
      create user if not exists carrinho identified by '{{ secrets.database_password }}';
      grant all on carrinho.* to carrinho;
      grant select on mysql.wsrep_cluster_members to carrinho;
      create user 'galera-agent'@localhost identified via unix_socket;
  when: agent_account.stdout == ''
  run_once: true
  changed_when: true
  no_log: true

- name: Start the agent
  ansible.builtin.systemd_service: { name: galera-agent, enabled: true, state: started }
