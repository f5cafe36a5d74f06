- name: Ask the database node
  ansible.builtin.import_tasks: ask-node.yml

# A node that answers without quorum is Debian's standalone server, or was evicted. One that is silent may be receiving a copy.
- name: Join the cluster, one node at a time
  ansible.builtin.systemd_service:
    name: mariadb
    enabled: true
    state: "{{ 'started' if node_status in ['Primary', ''] else 'restarted' }}"
  throttle: 1
