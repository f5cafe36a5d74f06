- name: Ask the database node whether it has quorum
  ansible.builtin.shell: mariadb --connect-timeout=5 -NBe "show status like 'wsrep_cluster_status'" || true
  register: answer
  changed_when: false

# Primary, non-Primary or Disconnected, or empty if the node is starting, stopped or not installed.
- name: Record its answer
  ansible.builtin.set_fact:
    node_status: "{{ answer.stdout.split()[1] | default('') }}"
