- name: Write the firewall's rules
  ansible.builtin.template: { src: firewall.nft.j2, dest: /etc/carrinho/firewall.nft, mode: "0644", validate: nft --check --file %s }
  register: firewall

- name: Apply them before any service listens
  ansible.builtin.systemd_service:
    name: carrinho-firewall
    enabled: true
    state: "{{ 'restarted' if firewall.changed else 'started' }}"
