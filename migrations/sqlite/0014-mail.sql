-- serves: 0.2.0
-- Links that set a new password, each under a hash of what only the link says, and mails that are still to be sent.
create table if not exists password_resets (
  token_hash text not null primary key,
  account_id integer not null,
  created_at integer not null,
  expires_at integer not null,
  closed_at integer null
);
create index if not exists password_resets_account on password_resets (account_id, token_hash);
create index if not exists password_resets_expiry on password_resets (expires_at);

create table if not exists mails (
  id text not null primary key,
  account_id integer not null,
  kind text not null,
  language text not null,
  address text null,
  queued_at integer not null,
  due_at integer not null,
  tries integer not null
);
create index if not exists mails_account on mails (account_id, id);
create index if not exists mails_due on mails (due_at);
