// The final topics and group offsets of a test on real brokers, and the path of a selected record.

const TOPIC_ROWS = 200;
const positionOf = record => `${record.partition}@${record.offset}`;

class TopicsPanel {
  constructor(page) {
    this.page = page;
    this.topics = page.model.state.topics;
    this.records = this.topics.flatMap(topic => topic.records);
    this.path = [];
    byId('topics-panel').hidden = false;
    byId('topic').replaceChildren(...this.topics.map((topic, i) => new Option(`${topic.name} (${topic.count})`, i)));
    byId('topic').onchange = byId('search').oninput = () => this.showRecords();
    this.showRecords();
    this.showOffsets(page.model.state.offsets);
    const positions = page.model.violations[0]?.what.match(/[\w.-]+@\d+/g) ?? [];
    const failed = positions.map(position => this.records.find(record => positionOf(record) === position)).find(Boolean);
    if (failed) this.select(failed);
    const failure = page.model.violations[0];
    // The view ends at the last event, because a failing check usually waits for many seconds first.
    const end = page.model.marks.at(-1)?.begin ?? page.model.end;
    if (failure) page.chart.zoomTo(Math.min(Math.max(failure.begin, page.model.begin), end - 1e6), end, 0.1);
    // A test on real brokers has no roles, operations or flushes.
    byId('legend').replaceChildren(element('i', {className: 'fault'}), 'fault or rebalance ', element('i', {className: 'line'}), 'event', byId('roles-of'), byId('keys'));
  }

  showOffsets(offsets) {
    const row = (tag, ...cells) => element('tr', {}, ...cells.map(cell => element(tag, {}, String(cell))));
    byId('offsets-panel').hidden = false;
    byId('offsets').replaceChildren(!offsets.length ? facts('No group has committed an offset.') : element('table', {},
      row('th', 'group', 'partition', 'offset', 'lag'),
      ...offsets.map(each => row('td', each.group, each.partition, each.offset, each.lag))));
  }

  showRecords() {
    const topic = this.topics[byId('topic').value];
    const text = byId('search').value;
    const found = topic?.records.filter(record => `${positionOf(record)} ${record.key} ${record.value}`.includes(text)) ?? [];
    const first = Math.max(0, Math.min(found.length - TOPIC_ROWS, found.indexOf(this.selected) < 0 ? Infinity : found.indexOf(this.selected) - 20));
    const rows = found.slice(first, first + TOPIC_ROWS);
    const omitted = [topic?.count > topic?.records.length && `The page has ${topic.records.length} of the topic's ${topic.count} records.`,
      rows.length < found.length && `Showing ${rows.length} of ${found.length}; search for the others.`].filter(Boolean);
    byId('records').replaceChildren(...omitted.map(facts), ...rows.length ? [] : [facts('No records.')],
      ...rows.map(record => this.rowOf(record)));
    byId('records').querySelector('.on-path')?.scrollIntoView({block: 'nearest'});
  }

  rowOf(record) {
    return element('button', {className: `record ${this.path.includes(record) ? 'on-path' : ''}`, onclick: () => this.select(record)},
      element('span', {className: 'facts'}, positionOf(record)),
      element('span', {}, record.key === null ? '' : `${record.key} → `, record.value ?? '(tombstone)'));
  }

  /** Highlights all records with the same id, and the events that concern one of them. */
  select(record) {
    const {model, chart} = this.page;
    this.selected = record;
    this.path = record.id === null ? [record] : this.records.filter(other => other.id === record.id);
    const mentionsId = mark => record.id?.length > 2 && mark.label.split(/[\s"'=,:()[\]{}]+/).includes(record.id);
    const concerns = mark => mark.offsets ? this.path.some(each => mark.subjects[0] === subjectOf('partition', each.partition)
      && mark.offsets[0] <= each.offset && each.offset <= mark.offsets[1]) : mentionsId(mark);
    const events = model.marks.filter(mark => mark.isEvidence = concerns(mark));
    byId('topic').value = this.topics.findIndex(topic => topic.records.includes(record));
    this.showRecords();
    chart.invalidate();
    byId('detail').replaceChildren(element('h3', {}, positionOf(record)), record.error ? facts(record.error) : '',
      element('pre', {}, [record.key !== null && `key: ${record.key}`, record.headers, record.value ?? '(tombstone)'].filter(Boolean).join('\n')),
      element('h2', {}, record.id === null ? 'Its path' : `The path of ${record.id.slice(0, 60)}`),
      ...this.path.slice(0, TOPIC_ROWS).map(each => this.rowOf(each)),
      ...events.slice(0, TOPIC_ROWS).map(mark => element('button', {className: 'record step', onclick: () => this.page.moveCursor(mark.begin)},
        element('time', {className: 'facts'}, seconds(mark.begin)), element('span', {}, `${mark.lane}: ${mark.label}`))),
      Math.max(this.path.length, events.length) > TOPIC_ROWS ? facts(`Only the first ${TOPIC_ROWS} are listed.`) : '');
  }
}
