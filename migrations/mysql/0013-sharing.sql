-- serves: 0.2.0
-- Who uses a list beside its owner, and the links that invite to it or show it to guests: each under a hash of what only the link says.
create table if not exists list_members (
  list_id bigint not null,
  account_id int not null,
  role varchar(8) character set ascii collate ascii_bin not null,
  joined_at bigint not null,
  primary key (list_id, account_id),
  key list_members_account (account_id, list_id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

create table if not exists invitations (
  id varchar(43) character set ascii collate ascii_bin not null,
  token_hash varchar(43) character set ascii collate ascii_bin not null,
  list_id bigint not null,
  role varchar(8) character set ascii collate ascii_bin not null,
  created_at bigint not null,
  expires_at bigint not null,
  is_reusable tinyint not null,
  is_guest tinyint not null,
  used_at bigint null,
  revoked_at bigint null,
  primary key (id),
  unique key invitations_hash (token_hash),
  key invitations_list (list_id, id),
  key invitations_expiry (expires_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
