-- serves: 0.2.0
-- The list on which an account last used a name, its shop there, and the earlier uses that an undo restores.
alter table remembered add column if not exists list_id integer not null default 0,
  add column if not exists list_shop varchar(140) not null default '',
  add column if not exists earlier_uses varchar(400) not null default '';
