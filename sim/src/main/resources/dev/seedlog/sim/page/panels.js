// The parts of the page that are text. Names only ever become text nodes, never HTML.

const EPOCH_COLORS = ['#2f6fd0', '#b4530f', '#14805e', '#8a4fd0', '#b8356f', '#0d7c93', '#6b7420'];
/** The log of a replica that has no files yet. */
const EMPTY_LOG = {start: 0, highWatermark: 0, end: 0, epochs: [], segments: [], holes: []};
/** The samples of this name are the manifests of a tiered partition. */
const OBJECT_STORE = 'object store';
const STORY_ROWS = 40;
const MAX_CONCURRENT = 10;
const MAX_PARTITIONS = 12;

const byId = id => document.getElementById(id);

function element(tag, {style, ...properties}, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  Object.assign(created.style, style);
  created.append(...children);
  return created;
}

const percent = part => `${100 * part}%`;
const facts = text => element('p', {className: 'facts'}, text);

/** Lists the faults, events and changes of the metadata before and after a time. */
function showStory(story, time, select) {
  const next = firstIndex(story, mark => mark.begin > time);
  const row = mark => element('button',
    {className: mark.kind === 'log' ? '' : 'is-fault', tabIndex: -1, onclick: () => select(mark)},
    element('time', {}, seconds(mark.begin)), element('span', {}, mark.lane), element('span', {}, mark.label));
  const now = element('hr', {});
  const list = byId('story');
  byId('story-panel').hidden = !story.length;
  list.replaceChildren(...story.slice(Math.max(0, next - STORY_ROWS), next).map(row), now,
    ...story.slice(next, next + STORY_ROWS).map(row));
  list.scrollTop = now.offsetTop - list.clientHeight * 0.75;
}

/** Shows the members of the chosen group at a time, each with its epoch and its partitions. */
function showOwners(model, group, time) {
  const changes = model.groups.get(subjectOf('group', group));
  byId('owners-panel').hidden = !changes;
  byId('owners-cursor').textContent = seconds(time, 6);
  const {isClassic, members = []} = changes?.[firstIndex(changes, mark => mark.begin > time) - 1] ?? {};
  // A line may break between two partitions, but not at a hyphen.
  const words = text => text.split(' ').flatMap(word => [element('span', {}, word), ' ']);
  const row = (tag, ...cells) => element('tr', {}, ...cells.map(cell => element(tag, {}, ...cell)));
  byId('owners').replaceChildren(!members.length ? facts('The group has no members.') : element('table', {},
    row('th', [model.application ? `member of ${group}` : 'member'], [isClassic ? 'generation' : 'epoch'], ['owns']),
    ...members.toSorted((a, b) => byName(a[0], b[0])).map(([name, epoch, owned, revoking]) => row('td',
      [name], [epoch < 0 ? 'away' : epoch],
      [...words(owned), revoking && element('div', {className: 'revoking'}, 'must revoke ', ...words(revoking))]))));
}

/** Shows the replicas of some partitions at a time, or those of the first ones. */
function showReplicas(model, partitions, time) {
  byId('replicas-panel').hidden = !model.logs.size || !byId('brokers').checked;
  byId('cursor').textContent = seconds(time, 6);
  const all = partitions.length ? partitions
    : [...model.logs.keys()].sort((a, b) => a.includes(' __') - b.includes(' __') || byName(a, b));
  byId('replicas').replaceChildren(...all.slice(0, MAX_PARTITIONS).flatMap(subject => replicasOf(model, subject, time)),
    all.length > MAX_PARTITIONS ? facts('Choose a partition to see the others.') : '');
}

function replicasOf(model, subject, time) {
  const logOf = node => {
    const samples = model.logs.get(subject)?.get(node) ?? [];
    return samples[firstIndex(samples, sample => sample.begin > time) - 1]?.log
      ?? (model.stateAt(node, subject, time)?.kind === 'role' ? EMPTY_LOG : undefined);
  };
  const replicas = model.nodes.map(([node]) => ({node, log: logOf(node)}))
    .filter(replica => replica.log);
  const uploaded = replicas.length ? logOf(OBJECT_STORE) : undefined;
  const logs = [uploaded, ...replicas.map(({log}) => log)].filter(Boolean);
  const low = Math.min(...logs.map(log => log.start));
  const span = Math.max(...logs.map(log => log.end)) - low || 1;
  const place = offset => (offset - low) / span;
  const state = replicas.length ? model.stateAt('metadata', subject, time)?.label : 'no replica has a log';
  return [element('h3', {}, subject.slice('partition '.length), ' ', element('span', {className: 'facts'}, state ?? '')),
    ...uploaded ? [element('div', {className: 'uploaded'}, element('div', {}, OBJECT_STORE), logBar(uploaded, place),
      element('div', {className: 'facts'}, `start ${uploaded.start} · end ${uploaded.end} · ${layoutOf(uploaded)}`))] : [],
    ...replicas.map(({node, log}) => element('div', {className: 'replica'},
      element('div', {}, `${node} `, element('span', {className: 'facts'}, model.stateAt(node, subject, time)?.label ?? '')),
      logBar(log, place),
      element('div', {className: 'facts'},
        `start ${log.start} · high watermark ${log.highWatermark < 0 ? 'unknown' : log.highWatermark} · end ${log.end}`),
      element('div', {className: 'facts'}, layoutOf(log))))];
}

function layoutOf({segments, holes}) {
  const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;
  const missing = holes.reduce((sum, [begin, end]) => sum + end - begin, 0);
  return counted(segments.length, 'segment') + (missing ? ` · ${counted(missing, 'offset')} in ${counted(holes.length, 'hole')}` : '');
}

/** Draws a log with a color for each leader epoch, hatched holes, a bracket under each segment, and its high watermark. */
function logBar(log, place) {
  const bar = element('div', {className: 'log'});
  const add = (className, name, first, end = log.end, text = '', background = '') => {
    const begin = Math.max(first, log.start);
    if (end <= begin) return;
    bar.append(element('span', {className, title: `${name}: offsets ${begin} to ${end - 1}`,
      style: {left: percent(place(begin)), width: percent(place(end) - place(begin)), background}}, text));
  };
  log.epochs.forEach(([epoch, first], i) => {
    const begin = Math.max(first, log.start);
    const end = log.epochs[i + 1]?.[1] ?? log.end;
    const room = place(Math.min(end, log.holes.find(hole => hole[1] > begin)?.[0] ?? end)) - place(begin);
    add('epoch', `epoch ${epoch}`, begin, end, room > 0.35 ? `epoch ${epoch} from ${begin}` : room > 0.07 ? `e${epoch}` : '',
      EPOCH_COLORS[Math.abs(epoch) % EPOCH_COLORS.length]);
  });
  log.holes.forEach(([begin, end]) => add('hole', 'no records', begin, end));
  log.segments.forEach((base, i) => add('segment', `segment ${base}`, base, log.segments[i + 1]));
  if (log.highWatermark >= log.start) {
    bar.append(element('span', {className: 'watermark', style: {left: percent(place(log.highWatermark))}}));
  }
  return bar;
}

function showMark(model, mark, select) {
  const isMessage = mark.kind === 'message';
  const parts = [`${mark.kind === 'log' ? 'event' : mark.kind} at ${seconds(mark.begin, 6)}`,
    isMessage ? `${mark.lane} → ${mark.to}, ${mark.sizeBytes} bytes` : mark.lane];
  if (mark.kind === 'operation') parts.push(mark.status === 'info' ? 'outcome unknown' : mark.status);
  if (mark.isOpen) parts.push(isMessage ? 'never read by its receiver' : 'until the end');
  else if (mark.end > mark.begin) parts.push(`${isMessage ? 'read after' : 'for'} ${duration(mark.end - mark.begin)}`);
  const other = model.counterpart(mark);
  byId('detail').replaceChildren(element('h3', {}, mark.label), facts([...parts, ...mark.subjects].join(' · ')),
    other ? element('button', {id: 'counterpart', onclick: () => select(other)}, mark.isRequest ? 'Show the response' : 'Show the request')
      : mark.isRequest ? facts('The timeline has no response to this request.') : '',
    element('pre', {}, isMessage ? indented(mark.detail) : mark.detail.replaceAll('\n', '\n\n')));
}

/** Puts each field of a decoded message on a line of its own. The lines after the first describe its batches. */
function indented(detail) {
  const [message, ...batches] = detail.split('\n');
  if (!/^\w+\(/.test(message)) return detail;
  let depth = 0;
  const fields = message.replace(/\(|\)\]?|, (?=\w+[=(])|=\[?(?=[A-Z]\w+\()/g, token => {
    if (token.startsWith('=')) return ': ';
    if (token.startsWith(')')) depth = Math.max(0, depth - 1);
    if (token === '(') depth++;
    return token.startsWith(')') ? '' : `\n${'  '.repeat(depth)}`;
  });
  return [...batches, fields].join('\n\n');
}

function showViolation(model, violation, select) {
  const stackTrace = violation.lines.filter(line => !line.startsWith('{:process '));
  byId('detail').replaceChildren(element('h3', {}, violation.kind), element('p', {}, violation.what),
    ...violation.order ? validOrderOf(violation.order, select) : [],
    ...violation.evidence.length ? orderOf(model, violation, select) : [element('pre', {}, stackTrace.join('\n'))]);
}

/** Lists the end of the longest valid order with the state after each step, and the operation that cannot follow. */
function validOrderOf({length, steps}, select) {
  const cells = (...texts) => texts.map(text => element('span', {}, text));
  const shown = steps.length - 1;
  return [element('h2', {}, 'The longest valid order' + (shown < length ? `: the last ${shown} of ${length.toLocaleString('en')} steps` : '')),
    element('div', {className: 'steps'}, element('div', {className: 'facts'}, ...cells('step', 'operation', 'register')),
      ...steps.map(({mark, number, state, isImpossible}) => element('button',
        {className: isImpossible ? 'impossible' : '', onclick: () => select(mark)},
        ...cells(number ?? '✕', `${mark.lane} ${mark.label}`, state ?? 'impossible'))))];
}

/** Draws the operations that show a violation, as Knossos and Porcupine do: only the order of their ends counts. */
function orderOf(model, {order, evidence, end}, select) {
  const isRegister = Boolean(order);
  const register = String(evidence[0].subjects);
  const concurrent = !isRegister ? [] : model.marks.filter(mark => mark.kind === 'operation' && !mark.isEvidence
    && mark.status !== 'fail' && /^(read|write|cas)/.test(mark.label) && String(mark.subjects) === register
    && mark.begin <= end && evidence.some(each => mark.begin <= each.end && each.begin <= mark.end));
  const shown = [...evidence, ...concurrent.slice(-MAX_CONCURRENT)].sort((a, b) => a.begin - b.begin);
  const times = [...new Set(shown.flatMap(mark => [mark.begin, mark.end]))].sort((a, b) => a - b);
  const place = time => times.indexOf(time) / Math.max(1, times.length - 1) * 0.98;
  // An operation with an unknown outcome may take effect at any later time.
  const endOf = mark => isRegister && mark.status === 'info' ? 1 : place(mark.end);
  return [element('h2', {}, 'Operations involved in the violation'),
    element('div', {className: 'order'}, ...shown.map(mark => element('button',
      {className: evidence.includes(mark) ? 'evidence' : 'concurrent', onclick: () => select(mark)},
      element('span', {className: 'caption'}, `${mark.lane} ${mark.label}`),
      element('span', {className: 'bar fail',
        style: {marginLeft: percent(place(mark.begin)), width: percent(endOf(mark) - place(mark.begin))}})))),
    facts('A bar goes from the invocation to the completion. Only the order is to scale.'
      + (concurrent.length ? ` Gray: ${shown.length - evidence.length} of ${concurrent.length} concurrent operations.` : ''))];
}
