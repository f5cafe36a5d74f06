-- serves: 0.2.0
-- Who signs in to which account by OpenID Connect: a row each, under a hash of the provider's name and of its name for somebody.
create table if not exists openid_logins (
  id text not null primary key,
  account_id integer not null,
  issuer text not null,
  subject text not null,
  joined_at integer not null
);
create index if not exists openid_logins_account on openid_logins (account_id, id);
