-- serves: 0.2.0
-- Where a list's history starts for its owner, each member and each invitee, when it was handed over, who made each
-- link, and whether a link has created an account. Those who use a list today keep its whole history.
alter table lists add column history_owner_id integer null;
alter table lists add column owner_history_start integer not null default 0;
alter table lists add column handed_over_in integer null;
alter table list_members add column history_start integer null;
update list_members set history_start = 0;
alter table direct_invitations add column history_start integer null;
alter table invitations add column history_start integer null;
alter table invitations add column created_by integer null;
alter table invitations add column signed_up_at integer null;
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
