-- serves: 0.2.0
-- The list that each account used last, and invitations that are addressed to an account and need no link.
create table if not exists last_lists (
  account_id integer not null primary key,
  list_id integer not null
);

create table if not exists direct_invitations (
  list_id integer not null,
  account_id integer not null,
  id text not null,
  role text not null,
  status text not null,
  created_at integer not null,
  expires_at integer not null,
  primary key (list_id, account_id)
);
create index if not exists direct_invitations_account on direct_invitations (account_id, list_id);
create index if not exists direct_invitations_expiry on direct_invitations (expires_at);
