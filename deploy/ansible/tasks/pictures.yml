# A host's id follows from its address, so its peers recognise a replacement, and send it the volume's definition.
- name: Create the folders of GlusterFS
  ansible.builtin.file: { path: "{{ item }}", state: directory, mode: u+rwx }
  loop: [/var/lib/glusterd/peers, "{{ brick }}"]

- name: Give this host its id
  ansible.builtin.copy:
    content: "UUID={{ address | to_uuid }}\noperating-version=110000\n"
    dest: /var/lib/glusterd/glusterd.info
    mode: "0600"
    force: false

- name: Name its peers
  ansible.builtin.copy:
    content: "uuid={{ item | to_uuid }}\nstate=3\nhostname1={{ item }}\n"
    dest: /var/lib/glusterd/peers/{{ item | to_uuid }}
    mode: "0600"
    force: false
  loop: "{{ addresses | difference([address]) }}"

- name: Start GlusterFS
  ansible.builtin.systemd_service: { name: glusterd, enabled: true, state: started }

- name: Wait for the peers
  ansible.builtin.command: gluster peer status
  register: peers
  until: peers.stdout.count('Peer in Cluster (Connected)') == 2
  retries: 30
  delay: 2
  changed_when: false

- name: Read the volume's definition
  ansible.builtin.command: gluster volume info pictures
  register: volume
  until: volume.rc == 0 or not hosts_with_release
  changed_when: false
  failed_when: false

- name: Create the volume
  run_once: true
  block:
    # `force` allows bricks on the root file system.
    - name: Create a volume with a copy on each host
      ansible.builtin.command: gluster --mode=script volume create pictures replica 3 {{ addresses | map('regex_replace', '$', ':' ~ brick) | join(' ') }} force
      when: volume.rc != 0
      changed_when: true

    - name: Set its options
      ansible.builtin.command: gluster --mode=script volume set pictures {{ item | replace('=', ' ') }}
      loop: "{{ lookup('file', shared_files ~ '/gluster.options') | regex_replace('#.*', '') | split + own_options }}"
      when: item | replace('=', ':' ~ ' ') not in volume.stdout_lines
      changed_when: true
      vars:
        own_options:
          - storage.owner-uid=900
          # A host takes a client with it, whose locks the other bricks would otherwise keep for 42 s.
          - server.tcp-user-timeout=3
          - server.keepalive-time=1
          - server.keepalive-interval=1

    - name: Start the volume
      ansible.builtin.command: gluster --mode=script volume start pictures
      when: volume.stdout is not search('Status. Started')
      changed_when: true

- name: Look into the brick
  ansible.builtin.stat: { path: "{{ brick }}/.glusterfs" }
  register: brick_content

- name: Refill an empty brick
  when: not brick_content.stat.exists
  throttle: 1
  block:
    - name: Restart GlusterFS, which recognises its own brick in a received volume only then
      ansible.builtin.systemd_service: { name: glusterd, state: restarted }
    - name: Let the other bricks heal it
      ansible.builtin.shell: |
        gluster --mode=script volume reset-brick pictures {{ address }}:{{ brick }} start &&
        gluster --mode=script volume reset-brick pictures {{ address }}:{{ brick }} {{ address }}:{{ brick }} commit force
      retries: 10
      changed_when: true

- name: Mount the volume
  ansible.builtin.systemd_service: { name: carrinho-pictures, enabled: true, state: started }

- name: Wait until carrinho can write to it
  ansible.builtin.command: runuser -u carrinho -- test -w /srv/carrinho
  changed_when: false
  retries: 30
  delay: 2
