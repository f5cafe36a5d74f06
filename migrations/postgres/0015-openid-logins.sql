-- serves: 0.2.0
-- Who signs in to which account by OpenID Connect: a row each, under a hash of the provider's name and of its name for somebody.
create table if not exists openid_logins (
  id varchar(43) not null primary key,
  account_id integer not null,
  issuer varchar(2000) not null,
  subject varchar(255) not null,
  joined_at bigint not null
);
create index if not exists openid_logins_account on openid_logins (account_id, id);
