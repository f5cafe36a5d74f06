-- serves: 0.2.0
-- Who signs in to which account by OpenID Connect: a row each, under a hash of the provider's name and of its name for somebody.
create table if not exists openid_logins (
  id varchar(43) character set ascii collate ascii_bin not null,
  account_id int not null,
  issuer varchar(2000) not null,
  subject varchar(255) not null,
  joined_at bigint not null,
  primary key (id),
  key openid_logins_account (account_id, id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
