// Runs inside Thunderbird, and makes the calls of its calendar and task dialogs. Tasks are identified by title.

const load = name => ChromeUtils.importESModule(`resource:///modules/${name}.sys.mjs`)
const { cal } = load('calendar/calUtils')
const { CalAlarm } = load('CalAlarm')
const { CalTodo } = load('CalTodo')

const getCalendar = () => cal.manager.getCalendars().find(({ type }) => type === 'caldav')
const ALL_TASKS = Ci.calICalendar.ITEM_FILTER_TYPE_TODO | Ci.calICalendar.ITEM_FILTER_COMPLETED_ALL
const getTasks = () => getCalendar().getItemsAsArray(ALL_TASKS, 0, null, null)
const getTask = async title => (await getTasks()).find(task => task.title === title)

/** Calls `start`, and waits for the end of the sync that it starts. */
const waitForSync = start =>
  new Promise(resolve => {
    const observer = {
      QueryInterface: ChromeUtils.generateQI(['calIObserver']),
      onLoad(calendar) {
        if (calendar.type !== 'caldav') return
        cal.manager.removeCalendarObserver(observer)
        resolve()
      }
    }
    cal.manager.addCalendarObserver(observer)
    start()
  })

function setFields(task, { due, timeZone, alarm, ...properties }) {
  if (due)
    task.dueDate = Object.assign(cal.createDateTime(due), { timezone: cal.timezoneService.getTimezone(timeZone) })
  if (alarm) {
    const related = Ci.calIAlarm.ALARM_RELATED_END
    task.addAlarm(Object.assign(new CalAlarm(), { action: 'DISPLAY', related, offset: cal.createDuration(alarm) }))
  }
  return Object.assign(task, properties)
}

globalThis.actions = {
  async subscribe({ url, username, password }, name) {
    // Discovery looks up MX and SRV records with the system's resolver, which no preference disables.
    load('DNS').DNS.lookup = async () => []
    const found = await cal.provider.detection.detect(username, password, url, true, [], {})
    const calendar = [...found.values()]
      .flat()
      .find(candidate => candidate.type === 'caldav' && candidate.name === name)
    calendar.setProperty('cache.enabled', true)
    await waitForSync(() => cal.manager.registerCalendar(calendar))
  },
  unsubscribe: () => cal.manager.unregisterCalendar(getCalendar()),
  sync: () => waitForSync(() => getCalendar().refresh()),
  read: async () =>
    (await getTasks())
      .map(task => ({
        title: task.title,
        ...(task.isCompleted && { isCompleted: true }),
        ...(task.descriptionText && { descriptionText: task.descriptionText }),
        ...(task.dueDate && { due: task.dueDate.icalString, timeZone: task.dueDate.timezone.tzid }),
        ...(task.getAlarms().length > 0 && {
          alarm: task
            .getAlarms()
            .map(({ offset }) => offset.icalString)
            .join()
        })
      }))
      .sort((a, b) => a.title.localeCompare(b.title)),
  async add(fields) {
    await getCalendar().addItem(setFields(new CalTodo(), fields))
  },
  async edit(title, fields) {
    const task = await getTask(title)
    await getCalendar().modifyItem(setFields(task.clone(), fields), task)
  },
  async completeFirstOccurrence(title) {
    const task = await getTask(title)
    const occurrence = task.recurrenceInfo.getOccurrenceFor(task.entryDate)
    await getCalendar().modifyItem(Object.assign(occurrence.clone(), { isCompleted: true }), occurrence)
  },
  async isFirstOccurrenceCompleted(title) {
    const task = await getTask(title)
    return task.recurrenceInfo.getOccurrenceFor(task.entryDate).isCompleted
  },
  async remove(title) {
    await getCalendar().deleteItem(await getTask(title))
  },
  listLargestTimeZones: count =>
    cal.timezoneService.timezoneIds
      .map(id => ({ id, size: cal.timezoneService.getTimezone(id).icalComponent?.serializeToICS().length ?? 0 }))
      .sort((a, b) => b.size - a.size)
      .slice(0, count)
      .map(({ id }) => id)
}
