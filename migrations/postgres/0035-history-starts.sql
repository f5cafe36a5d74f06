-- serves: 0.2.0
-- Where a list's history starts for its owner, each member and each invitee, when it was handed over, who made each
-- link, and whether a link has created an account. Those who use a list today keep its whole history.
alter table lists add column if not exists history_owner_id integer null,
  add column if not exists owner_history_start bigint not null default 0,
  add column if not exists handed_over_in bigint null;
-- Unlike an update, the default cannot reach later members if the migration runs again.
alter table list_members add column if not exists history_start bigint null default 0;
alter table list_members alter column history_start set default null;
alter table direct_invitations add column if not exists history_start bigint null;
alter table invitations add column if not exists history_start bigint null,
  add column if not exists created_by integer null,
  add column if not exists signed_up_at bigint null;
create index if not exists invitations_creator on invitations (created_by);

update lists set history_owner_id = owner_id where first_of is null and history_owner_id is null;

-- A link was made by whoever next handed its list over, or else by the present owner. It ends if they have left.
update invitations set created_by = coalesce(
  (select account_id from changes
    where changes.list_id = invitations.list_id and changes.at >= invitations.created_at
      and changes.kind = 'member' and changes.detail like '%"after":"owner"%'
    order by changes.version limit 1),
  (select owner_id from lists where lists.id = invitations.list_id))
where created_by is null;
update invitations set revoked_at = created_at
where revoked_at is null
  and not exists (select 1 from lists where lists.id = invitations.list_id and lists.owner_id = invitations.created_by)
  and not exists (select 1 from list_members
    where list_members.list_id = invitations.list_id and list_members.account_id = invitations.created_by);
