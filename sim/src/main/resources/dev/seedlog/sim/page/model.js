// The content of the page, and the part of it that the filters leave. Times are in nanoseconds.

const METADATA_LOG = 'partition __cluster_metadata-0';
/** The kinds of subjects that have a filter, as violations name them. */
const SUBJECT_FILTERS = ['partition', 'group', 'transactional-id'];
const MIN_LEAD_NANOS = 0.2e9;
const MAX_LEAD_NANOS = 20e9;
const LEADING_EVENTS = 12;

/** A subject as marks name it. */
const subjectOf = (kind, name) => `${kind.replace('-', ' ')} ${name}`;

/** Reads what Page.java has written. */
async function loadModel(base64) {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  const text = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
  const [head, ...lines] = text.split('\n');
  return new Model(JSON.parse(head), lines.flatMap(line => JSON.parse(line).marks.map(toMark)));
}

function toMark([kind, lane, begin, end, label, status, subjects, detail, data]) {
  const mark = {kind, lane, begin, end, label, status, subjects, detail, isOpen: end === -1, isEvidence: false};
  if (kind === 'operation') [mark.invocation] = data;
  if (kind === 'message') [mark.to, mark.isRequest, mark.exchange, mark.sizeBytes] = data;
  if (kind === 'log' && status === 'records') mark.offsets = data;
  else if (kind === 'log' && data.length) [mark.isClassic, mark.members] = data;
  if (kind === 'replica' && data.length) {
    const [start, highWatermark, logEnd, epochs, segments, holes] = data;
    mark.log = {start, highWatermark, end: logEnd, epochs, segments, holes};
  }
  return mark;
}

/** The index of the first element that passes a test, which all later ones pass too. */
function firstIndex(list, test) {
  let low = 0;
  for (let high = list.length; low < high;) {
    const middle = (low + high) >> 1;
    if (test(list[middle])) high = middle; else low = middle + 1;
  }
  return low;
}

function entryOf(map, key, create) {
  if (!map.has(key)) map.set(key, create());
  return map.get(key);
}

const byName = new Intl.Collator('en', {numeric: true}).compare;

function seconds(nanos, digits = 3) {
  return `${(nanos / 1e9).toFixed(digits)} s`;
}

function duration(nanos) {
  return nanos >= 1e9 ? seconds(nanos) : nanos >= 1e6 ? `${(nanos / 1e6).toFixed(1)} ms` : `${Math.round(nanos / 1e3)} µs`;
}

class Model {
  constructor(head, all) {
    Object.assign(this, head);
    all.sort((a, b) => a.begin - b.begin);
    this.begin = all.length ? all[0].begin : 0;
    this.end = [...all, ...this.violations].reduce((max, each) => Math.max(max, each.begin, each.end), this.begin + 1);
    this.marks = all.filter(mark => mark.kind !== 'replica');
    this.subjects = new Set();
    this.logs = new Map(); // The samples, by partition and node.
    this.groups = new Map(); // The events that change the owners of partitions, by group.
    for (const mark of all) {
      if (mark.isOpen) mark.end = mark.kind === 'message' ? mark.begin : this.end;
      if (mark.kind !== 'message') mark.subjects.forEach(subject => this.subjects.add(subject));
      if (mark.members) entryOf(this.groups, mark.subjects[0], () => []).push(mark);
      if (mark.kind === 'replica') {
        entryOf(entryOf(this.logs, mark.subjects[0], () => new Map()), mark.lane, () => []).push(mark);
      }
    }
    this.states = this.marks.filter(mark => mark.kind === 'role' || mark.kind === 'outage');
    this.endRoles();
    this.findTransactions();
    this.findEvidence();
    this.violations.forEach(({order}) => order && this.placeSteps(order));
    this.findLanes();
  }

  /** A role also ends when its log is deleted, and when a storm ends the process. */
  endRoles() {
    const exits = this.marks.filter(mark => /^(kill: |kill-all)/.test(mark.label));
    for (const role of this.states) {
      const deletions = this.logs.get(role.subjects[0])?.get(role.lane)?.filter(sample => !sample.log) ?? [];
      for (const {begin} of [...deletions, ...exits.filter(exit => exit.lane === role.lane || exit.label.startsWith('kill-all'))]) {
        if (begin > role.begin && begin < role.end) Object.assign(role, {end: begin, isOpen: false});
      }
    }
  }

  /** A history has no transactional ids, so an operation gets those in the requests of its client. */
  findTransactions() {
    const ids = new Map();
    for (const {lane, subjects, label} of this.marks) {
      if (label.startsWith('InitProducerId v')) ids.set(lane, subjects);
    }
    for (const mark of this.marks) {
      if (mark.kind === 'operation') mark.subjects.push(...ids.get(mark.lane) ?? []);
    }
  }

  findLanes() {
    const names = new Set();
    for (const mark of this.marks) names.add(mark.lane).add(mark.to ?? mark.lane);
    if (names.delete('network')) names.add('faults');
    this.lanes = ['faults', 'metadata'].filter(name => names.delete(name)).map(name => ({name, type: name}));
    for (const [name, roles] of this.nodes.sort((a, b) => byName(a[0], b[0]))) {
      names.delete(name);
      this.lanes.push({name, roles, type: 'node'});
    }
    this.clients = [...names].sort(byName);
    // The clients that show the first violation are drawn first.
    const clients = new Set([...this.violations[0]?.evidence.map(mark => mark.lane) ?? [], ...this.clients]);
    this.lanes = this.lanes.concat([...clients].map(name => ({name, type: 'client'})));
  }

  /** A violation quotes the entries that show it. */
  findEvidence() {
    const quoting = new Map();
    for (const violation of this.violations) {
      violation.evidence = [];
      violation.lines.forEach(line => entryOf(quoting, line, () => []).push(violation));
    }
    for (const mark of quoting.size ? this.marks : []) {
      if (mark.kind !== 'operation') continue;
      for (const violation of new Set(mark.detail.split('\n').flatMap(line => quoting.get(line) ?? []))) {
        violation.evidence.push(mark);
        mark.isEvidence = true;
      }
    }
  }

  /** Finds the operations of a valid order, and gives each a time within it at which it takes effect. */
  placeSteps(order) {
    const markOf = invocation => this.marks.find(mark => mark.invocation === invocation);
    const impossible = {mark: markOf(order.impossible), isImpossible: true};
    const first = order.length - order.steps.length + 1;
    order.steps = [...order.steps.map(([invocation, state], i) => ({mark: markOf(invocation), state, number: first + i})), impossible];
    let time = -Infinity;
    order.steps.forEach((step, i) => {
      // An operation with an unknown outcome may take effect after its end.
      const latest = Math.min(...order.steps.slice(i).filter(({mark}) => mark.status === 'ok').map(({mark}) => mark.end));
      step.time = time = (Math.max(time, step.mark.begin) + latest) / 2;
    });
  }

  /** The names of the subjects of a kind. */
  namesOf(kind) {
    const prefix = subjectOf(kind, '');
    return [...this.subjects].filter(each => each.startsWith(prefix)).map(each => each.slice(prefix.length)).sort(byName);
  }

  /** The events of the producer epoch that a violation names. Its markers may be checked much later. */
  transactionStepsOf({subjects}) {
    return subjects.producer ? this.marks.filter(mark => mark.subjects.includes(subjectOf('producer', subjects.producer))) : [];
  }

  /** The time that explains a violation: that of its operations or its transactions, or else of the last events before it. */
  periodOf(violation, view) {
    const steps = this.transactionStepsOf(violation).filter(mark => mark.begin <= violation.end);
    if (steps.length) return [steps[0].begin, steps.at(-1).begin];
    const begin = Math.min(violation.begin, ...violation.evidence.map(mark => mark.begin));
    if (violation.evidence.length > 1 || violation.order) return [begin, violation.end];
    const leading = view.story.filter(mark => begin - MAX_LEAD_NANOS <= mark.begin && mark.begin < begin - MIN_LEAD_NANOS);
    return [Math.max(this.begin, leading.slice(-LEADING_EVENTS)[0]?.begin ?? begin - MIN_LEAD_NANOS), violation.end];
  }

  /** The response to a request, or the reverse. */
  counterpart(message) {
    return message.exchange ? this.marks.find(other => other.exchange === message.exchange && other !== message) : undefined;
  }

  /** The role of a node for a partition, or its outage. */
  stateAt(lane, subject, time) {
    const found = this.states.filter(mark => mark.lane === lane && mark.begin <= time && (time < mark.end || mark.isOpen));
    return found.find(mark => mark.kind === 'outage') ?? found.find(mark => mark.subjects.includes(subject));
  }

  /** Applies the filters. Faults, outages and events without a subject concern everything. */
  filtered({client, ...names}, isFolded) {
    const wanted = SUBJECT_FILTERS.filter(kind => names[kind]).map(kind => subjectOf(kind, names[kind]));
    const coordinators = wanted.flatMap(subject => this.coordinatorPartitions[subject] ?? []);
    const partitions = [...new Set([...coordinators, ...names.partition ? [wanted[0]] : []])];
    const rolesOf = partitions[0] ?? METADATA_LOG;
    const passes = mark => {
      if (mark.kind === 'role') return mark.subjects[0] === rolesOf;
      if (mark.kind === 'log' && mark.subjects.length === 1 && coordinators.includes(mark.subjects[0])) return true;
      const isTraffic = mark.kind === 'operation' || mark.kind === 'message';
      if (client && isTraffic && mark.lane !== client && mark.to !== client) return false;
      if (!mark.subjects.length) return !wanted.length || !(isTraffic || mark.kind === 'flush');
      return !wanted.length || wanted.some(subject => mark.subjects.includes(subject));
    };
    const lanes = new Map(this.lanes.map(lane => [lane.name, {...lane, marks: [], rows: 1,
      isUsed: !client && Boolean(this.application?.includes(lane.name))}]));
    const view = {marks: this.marks.filter(passes), messages: [], story: [], partitions, rolesOf};
    for (const mark of view.marks) {
      const lane = lanes.get(mark.lane) ?? lanes.get('faults');
      lane?.marks.push(mark);
      if (mark.kind === 'message') {
        view.messages.push(mark);
        lane.isUsed = lanes.get(mark.to).isUsed = true;
      } else if (mark.kind === 'operation') {
        lane.isUsed = true;
        lane.isInvolved ||= mark.isEvidence || mark.subjects.includes(wanted.at(-1));
      } else if (mark.kind === 'role') {
        lane.hasRoles = true;
      } else if (mark.kind !== 'flush') {
        view.story.push(mark);
      }
    }
    const rank = lane => this.application?.includes(lane.name) ? -1 : lane.type !== 'client' || lane.isInvolved ? 0 : 1;
    view.lanes = [...lanes.values()].filter(lane => lane.type !== 'client' || lane.isUsed).sort((a, b) => rank(a) - rank(b));
    view.story = view.story.filter(mark => lanes.get(mark.lane)?.type !== 'client' || lanes.get(mark.lane).isUsed);
    if (isFolded) this.fold(view);
    view.lanes.forEach(stack);
    return view;
  }

  /** Leaves what the author of an application needs: its processes, the faults, and one lane for all brokers. */
  fold(view) {
    // Before the first election, a node only stops because it has formatted its disk.
    const founded = this.states.find(mark => mark.kind === 'role')?.begin ?? 0;
    const isTrouble = mark => (mark.kind === 'outage' || mark.kind === 'fault') && mark.begin >= founded;
    const ofBrokers = view.lanes.filter(lane => lane.type === 'node').flatMap(lane => lane.marks)
      .filter(mark => isTrouble(mark) || mark.members)
      .map(mark => ({...mark, lane: 'brokers', ...isTrouble(mark) && {kind: 'fault', label: `${mark.lane} ${mark.label}`}}));
    const byBegin = (a, b) => a.begin - b.begin;
    view.lanes = view.lanes.filter(lane => this.application.includes(lane.name) || lane.type === 'faults');
    view.lanes.forEach(lane => lane.marks = lane.marks.filter(mark => mark.kind !== 'message'));
    view.lanes.push({name: 'brokers', type: 'faults', marks: ofBrokers.sort(byBegin)});
    view.marks = view.story = view.lanes.flatMap(lane => lane.marks).sort(byBegin);
    view.messages = [];
  }
}

/** Puts the overlapping operations or faults of a lane into rows. */
function stack(lane) {
  const kind = lane.type === 'faults' ? 'fault' : 'operation';
  const ends = [];
  for (const mark of lane.marks) {
    if (mark.kind !== kind) continue;
    const maxRows = mark.begin < mark.end ? 4 : 2;
    const free = ends.findIndex(end => end < mark.begin);
    mark.row = free >= 0 ? free : ends.length < maxRows ? ends.length : ends.indexOf(Math.min(...ends));
    ends[mark.row] = Math.max(ends[mark.row] ?? mark.end, mark.end);
  }
  lane.rows = Math.max(1, ends.length);
}
