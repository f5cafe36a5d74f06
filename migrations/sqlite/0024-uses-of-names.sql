-- serves: 0.2.0
-- The list on which an account last used a name, its shop there, and the earlier uses that an undo restores.
alter table remembered add column list_id integer not null default 0;
alter table remembered add column list_shop text not null default '';
alter table remembered add column earlier_uses text not null default '';
