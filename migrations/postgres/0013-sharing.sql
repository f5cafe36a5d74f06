-- serves: 0.2.0
-- Who uses a list beside its owner, and the links that invite to it or show it to guests: each under a hash of what only the link says.
create table if not exists list_members (
  list_id bigint not null,
  account_id integer not null,
  role varchar(8) not null,
  joined_at bigint not null,
  constraint list_members_one primary key (list_id, account_id)
);
create index if not exists list_members_account on list_members (account_id, list_id);

create table if not exists invitations (
  id varchar(43) not null primary key,
  token_hash varchar(43) not null constraint invitations_hash unique,
  list_id bigint not null,
  role varchar(8) not null,
  created_at bigint not null,
  expires_at bigint not null,
  is_reusable integer not null,
  is_guest integer not null,
  used_at bigint null,
  revoked_at bigint null
);
create index if not exists invitations_list on invitations (list_id, id);
create index if not exists invitations_expiry on invitations (expires_at);
