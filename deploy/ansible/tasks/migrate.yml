- name: Migrate the database
  ansible.builtin.command: "{{ new_carrinho }} migrate"
  register: migration
  run_once: true
  changed_when: migration.stdout is search('(?m)^applied')
