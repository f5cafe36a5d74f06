- name: Wait until all database nodes are synced
  ansible.builtin.uri: { url: "http://{{ item }}:9200/", return_content: true, use_proxy: false }
  loop: "{{ addresses }}"
  register: agent
  until: "'wsrep_local_state=4' in agent.content | default('') and 'wsrep_cluster_size=3' in agent.content"
  retries: 120
  run_once: true

- name: Wait until the pictures have healed
  ansible.builtin.command: gluster volume heal pictures info
  register: unhealed
  until: "unhealed.stdout.count('Number of entries: 0') == 3"
  retries: 120
  run_once: true
  changed_when: false
