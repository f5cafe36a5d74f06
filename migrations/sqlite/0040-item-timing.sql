-- serves: 1.4.0
-- Whether an item is urgent or can wait, and which notifications are about an urgent one.
alter table compras add column urgent_at integer;
alter table compras add column snoozed_until integer;
alter table compras add column shop_snoozes text;
alter table compras add column usual_shop text;
alter table push_messages add column is_urgent integer not null default 0;
