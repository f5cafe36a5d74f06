# What the playbooks derive from the inventory. None of it is a setting.
ansible_pipelining: true
ansible_python_interpreter: /usr/bin/python3

shared_files: "{{ playbook_dir }}/../cluster"
members: "{{ groups.carrinho }}"
addresses: "{{ members | map('extract', hostvars, 'address') }}"
release_folder: "/opt/carrinho-releases/{{ package_file.stat.checksum[:12] }}"
release: "{{ release_folder }}/node_modules/carrinho"
brick: /var/lib/carrinho-brick
new_carrinho: node --env-file=/etc/carrinho/new.env {{ release }}/dist/cli.js
