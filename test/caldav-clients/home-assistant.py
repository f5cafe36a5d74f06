"""Makes the python-caldav calls of Home Assistant's CalDAV integration.

Reads one action as JSON from standard input, and prints the list's to-dos after it.
"""

import json
import sys
from datetime import date

import caldav

request = json.load(sys.stdin)
action, fields = request["action"], request["fields"]
if "due" in fields:
    fields["due"] = date.fromisoformat(fields["due"])

try:
    principal = caldav.DAVClient(**request["credentials"]).principal()
except caldav.lib.error.AuthorizationError as error:
    sys.exit(f"login failed: {error.reason}")
lists = {each.name: each for each in principal.calendars() if "VTODO" in each.get_supported_components()}
calendar = lists[request["list"]]

if action == "add":
    calendar.save_todo(**fields)
elif action == "delete":
    calendar.todo_by_uid(fields["uid"]).delete()
elif action == "update":
    # The cached fields replace the fresh ones, and a missing field is removed.
    todo = calendar.todo_by_uid(fields["uid"])
    for name in ("summary", "status", "description", "due"):
        todo.icalendar_component.pop(name, None)
        if name in fields:
            todo.icalendar_component.add(name, fields[name])
    todo.save(no_create=True, obj_type="todo")


def read_fields(todo):
    names = ("uid", "summary", "status", "description", "due")
    return {name: str(getattr(todo[name], "dt", todo[name])) for name in names if name in todo}


todos = calendar.search(todo=True, include_completed=True)
json.dump([read_fields(todo.icalendar_component) for todo in todos], sys.stdout)
