-- serves: 0.2.0
-- Who uses a list beside its owner, and the links that invite to it or show it to guests: each under a hash of what only the link says.
create table if not exists list_members (
  list_id integer not null,
  account_id integer not null,
  role text not null,
  joined_at integer not null,
  primary key (list_id, account_id)
) without rowid;
create index if not exists list_members_account on list_members (account_id, list_id);

create table if not exists invitations (
  id text not null primary key,
  token_hash text not null unique,
  list_id integer not null,
  role text not null,
  created_at integer not null,
  expires_at integer not null,
  is_reusable integer not null,
  is_guest integer not null,
  used_at integer null,
  revoked_at integer null
);
create index if not exists invitations_list on invitations (list_id, id);
create index if not exists invitations_expiry on invitations (expires_at);
