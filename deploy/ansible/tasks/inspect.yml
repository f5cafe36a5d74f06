# Finds out what exists, and refuses before anything has changed if going on could lose data.
- name: Require three Debian 13 hosts that all answer
  ansible.builtin.assert:
    that:
      - members | length == 3 and ansible_play_hosts | length == 3
      - ansible_facts.distribution == 'Debian' and ansible_facts.distribution_major_version == '13'
    fail_msg: The group carrinho needs three Debian 13 hosts, and the playbook must run on all of them.
    quiet: true

- name: Check the settings
  ansible.builtin.assert:
    that:
      - carrinho_virtual_ip | default('') is match('\d+(\.\d+){3}$')
      - carrinho_public_url | default('') is match('https://[^/:]+/?$')
      - carrinho_package | default('') is file
      - carrinho_certificate is undefined or carrinho_certificate is file
      - carrinho_archive is undefined or carrinho_archive is file
      - carrinho_settings | default({}) | dict2items | map(attribute='value') | join is not search("['\n]")
    fail_msg: This setting is missing or invalid. See docs/cluster-galera.md.
    quiet: true

- name: Identify the release and the archive
  delegate_to: localhost
  run_once: true
  block:
    - name: Identify the release
      ansible.builtin.stat: { path: "{{ carrinho_package }}" }
      register: package_file
    - name: Identify the archive
      ansible.builtin.stat: { path: "{{ carrinho_archive }}" }
      register: archive_file
      when: carrinho_archive is defined

- name: Find the network of the virtual IP
  ansible.builtin.command: ip -json route show match {{ carrinho_virtual_ip }} scope link
  register: routes
  changed_when: false
  failed_when: routes.stdout | from_json | length == 0

- name: Look for databases
  ansible.builtin.find:
    paths: /var/lib/mysql
    file_type: directory
    excludes: [mysql, performance_schema, sys, lost+found]
  register: databases

- name: Look for an earlier installation
  ansible.builtin.stat: { path: "{{ item }}" }
  loop: [/opt/carrinho, /etc/carrinho/secrets.json]
  register: installed

- name: Ask the database node
  ansible.builtin.import_tasks: ask-node.yml

- name: Record what each host has
  ansible.builtin.set_fact:
    address: "{{ (routes.stdout | from_json)[-1].prefsrc }}"
    interface: "{{ (routes.stdout | from_json)[-1].dev }}"
    running_release: "{{ installed.results[0].stat.lnk_target | default('') }}"
    secrets_checksum: "{{ installed.results[1].stat.checksum | default('') }}"
    has_data: "{{ databases.matched > 0 or installed.results[0].stat.exists }}"

- name: Record what the cluster has
  ansible.builtin.set_fact:
    has_quorum: "{{ facts | selectattr('node_status', '==', 'Primary') | length > 0 }}"
    hosts_with_release: "{{ facts | selectattr('running_release') | map(attribute='inventory_hostname') }}"
    hosts_with_secrets: "{{ facts | selectattr('secrets_checksum') | map(attribute='inventory_hostname') }}"
    is_empty: "{{ facts | selectattr('has_data') | length == 0 }}"
  vars:
    facts: "{{ members | map('extract', hostvars) }}"

- name: Refuse a host that has other data
  ansible.builtin.assert:
    that: >-
      secrets_checksum == hostvars[hosts_with_secrets[0]].secrets_checksum if secrets_checksum
      else not has_data and node_status != 'Primary'
    fail_msg: "{{ inventory_hostname }} has databases or an installation that are not this cluster's. Joining would erase them."
    quiet: true

- name: Refuse to create a second cluster
  ansible.builtin.assert:
    that: has_quorum or is_empty
    fail_msg: The hosts have data, but no node has quorum. Run recover.yml first.
    quiet: true
