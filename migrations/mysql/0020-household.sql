-- serves: 0.2.0
-- The list that each account used last, and invitations that are addressed to an account and need no link.
create table if not exists last_lists (
  account_id int not null primary key,
  list_id bigint not null
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

create table if not exists direct_invitations (
  list_id bigint not null,
  account_id int not null,
  id varchar(43) character set ascii collate ascii_bin not null,
  role varchar(8) character set ascii collate ascii_bin not null,
  status varchar(8) character set ascii collate ascii_bin not null,
  created_at bigint not null,
  expires_at bigint not null,
  primary key (list_id, account_id),
  key direct_invitations_account (account_id, list_id),
  key direct_invitations_expiry (expires_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
