-- serves: 0.2.0
-- Links that set a new password, each under a hash of what only the link says, and mails that are still to be sent.
create table if not exists password_resets (
  token_hash varchar(43) not null primary key,
  account_id integer not null,
  created_at bigint not null,
  expires_at bigint not null,
  closed_at bigint null
);
create index if not exists password_resets_account on password_resets (account_id, token_hash);
create index if not exists password_resets_expiry on password_resets (expires_at);

create table if not exists mails (
  id varchar(22) not null primary key,
  account_id integer not null,
  kind varchar(16) not null,
  language varchar(2) not null,
  address varchar(255) null,
  queued_at bigint not null,
  due_at bigint not null,
  tries integer not null
);
create index if not exists mails_account on mails (account_id, id);
create index if not exists mails_due on mails (due_at);
