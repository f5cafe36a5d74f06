-- serves: 0.2.0
-- Links that set a new password, each under a hash of what only the link says, and mails that are still to be sent.
create table if not exists password_resets (
  token_hash varchar(43) character set ascii collate ascii_bin not null,
  account_id int not null,
  created_at bigint not null,
  expires_at bigint not null,
  closed_at bigint null,
  primary key (token_hash),
  key password_resets_account (account_id, token_hash),
  key password_resets_expiry (expires_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

create table if not exists mails (
  id varchar(22) character set ascii collate ascii_bin not null,
  account_id int not null,
  kind varchar(16) character set ascii collate ascii_bin not null,
  language varchar(2) character set ascii collate ascii_bin not null,
  address varchar(255) null,
  queued_at bigint not null,
  due_at bigint not null,
  tries int not null,
  primary key (id),
  key mails_account (account_id, id),
  key mails_due (due_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
