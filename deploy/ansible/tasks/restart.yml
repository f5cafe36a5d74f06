# Comparing times also finds the changes of an earlier run that was interrupted.
- name: Look for files that changed since the start of {{ service.unit }}
  ansible.builtin.shell: |
    started=$(systemctl show {{ service.unit }} -P ExecMainStartTimestamp --timestamp=us+utc)
    [ -z "$started" ] || find {{ service.files }} -maxdepth 0 -newermt "$started"
  register: newer_files
  changed_when: false

- name: Wait until the other hosts have all data
  ansible.builtin.include_tasks: wait-until-redundant.yml
  when: service.unit == 'mariadb' and newer_files.stdout != ''

- name: Start or restart {{ service.unit }}
  ansible.builtin.systemd_service:
    name: "{{ service.unit }}"
    enabled: true
    state: "{{ 'restarted' if newer_files.stdout else 'started' }}"
