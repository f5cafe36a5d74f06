- name: Install the site's certificate
  ansible.builtin.copy:
    content: "{{ lookup('file', carrinho_certificate) if carrinho_certificate is defined else secrets.site_certificate }}\n"
    dest: /etc/haproxy/carrinho.pem
    mode: "0600"
    # Fails unless the file has a certificate and its key, with which HAProxy could not start again.
    validate: sh -c 'key=$(openssl pkey -pubout -passin pass:"" <$0) && test "$key" = "$(openssl x509 -noout -pubkey <$0)"' %s
  diff: false
  notify: Reload HAProxy

- name: Configure HAProxy
  ansible.builtin.template: { src: haproxy.cfg.j2, dest: /etc/haproxy/haproxy.cfg, mode: "0644", validate: haproxy -c -f %s }
  notify: Reload HAProxy

- name: Configure Keepalived
  ansible.builtin.template: { src: keepalived.conf.j2, dest: /etc/keepalived/keepalived.conf, mode: "0644" }
  notify: Reload Keepalived

- name: Apply the changes
  ansible.builtin.meta: flush_handlers

- name: Start HAProxy and Keepalived
  ansible.builtin.systemd_service: { name: "{{ item }}", enabled: true, state: started }
  loop: [haproxy, keepalived]

- name: Start Keepalived whenever HAProxy starts
  ansible.builtin.command: # noqa: command-instead-of-module
    cmd: systemctl reenable keepalived
    creates: /etc/systemd/system/haproxy.service.wants/keepalived.service
