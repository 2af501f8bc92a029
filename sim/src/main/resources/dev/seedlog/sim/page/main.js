// Connects the filters, the mouse and the keyboard with the chart and the panels.

const FILTERS = [...SUBJECT_FILTERS, 'client'];
const ZOOM_STEP = 2;
/** A violation is shown with at least the last few requests before it. */
const ROUND_TRIPS_NANOS = 15e6;

class TimelinePage {
  constructor(model) {
    this.model = model;
    this.chart = new Chart(byId('chart'), model);
    this.showHead();
    this.listenToControls();
    this.listenToPointer(byId('chart'));
    document.addEventListener('keydown', event => this.onKey(event));
    this.chart.readTheme();
    this.filter();
    byId('detail').replaceChildren(facts(model.marks.length ? 'Click an event to see its details.' : ''));
    if (model.violations.length) this.zoomToViolation(model.violations[0]); else this.moveCursor(model.end);
    if (model.application) byId('zoom-all').click();
    if (model.state) this.topics = new TopicsPanel(this);
  }

  showHead() {
    const {model} = this;
    document.title = `${model.title} · Seedlog`;
    byId('title').textContent = model.title;
    byId('summary').textContent = byId('summary').title = model.summary;
    byId('verdict').textContent = model.verdict;
    byId('verdict').className = model.violations.length ? 'bad' : model.verdict === 'unknown' ? 'unknown' : '';
    byId('notes').textContent = model.marks.length ? model.notes.join(' ') : model.state ? '' : 'The history has no operations and no faults.';
    byId('violations').replaceChildren(...model.violations.map(violation => element('button',
      {onclick: () => this.zoomToViolation(violation)},
      element('b', {}, `${violation.kind} at ${seconds(violation.end)}`), violation.what)));
    for (const id of FILTERS) {
      const names = id === 'client' ? model.clients : model.namesOf(id);
      byId(id).replaceChildren(new Option('all', ''), ...names.map(name => new Option(name, name)));
      byId(id).parentElement.hidden = !names.length;
      byId(id).onchange = () => this.filter();
    }
    byId('brokers').checked = byId('brokers').parentElement.hidden = !model.application || Boolean(model.state);
    byId('brokers').onchange = () => this.filter();
  }

  listenToControls() {
    const {chart} = this;
    const systemIsDark = matchMedia('(prefers-color-scheme: dark)');
    const root = document.documentElement.style;
    byId('zoom-in').onclick = () => chart.zoom(1 / ZOOM_STEP);
    byId('zoom-out').onclick = () => chart.zoom(ZOOM_STEP);
    byId('zoom-all').onclick = () => chart.zoomTo(this.model.begin, this.model.end, 0.02);
    byId('theme').onclick = () => {
      root.colorScheme = (root.colorScheme ? root.colorScheme === 'dark' : systemIsDark.matches) ? 'light' : 'dark';
      chart.readTheme();
    };
    systemIsDark.onchange = () => chart.readTheme();
    new ResizeObserver(() => chart.invalidate()).observe(byId('plot'));
  }

  listenToPointer(canvas) {
    const {chart} = this;
    let drag;
    canvas.onpointerdown = event => {
      drag = {x: event.offsetX, y: event.offsetY, hasMoved: false};
      canvas.setPointerCapture(event.pointerId);
    };
    canvas.onpointermove = ({offsetX: x, offsetY: y}) => {
      if (!drag) {
        canvas.title = chart.markAt(x, y)?.label ?? '';
        canvas.style.cursor = canvas.title ? 'pointer' : '';
      } else if (drag.hasMoved || Math.hypot(x - drag.x, y - drag.y) > 3) {
        chart.pan(drag.x - x, drag.y - y);
        drag = {x, y, hasMoved: true};
      }
    };
    canvas.onpointerup = ({offsetX: x, offsetY: y}) => {
      if (drag && !drag.hasMoved) this.onClick(x, y);
      drag = undefined;
    };
    canvas.addEventListener('wheel', event => {
      event.preventDefault();
      if (event.offsetX < GUTTER) chart.pan(0, event.deltaY);
      else if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) chart.pan(event.deltaX, 0);
      else chart.zoom(ZOOM_STEP ** (event.deltaY / 200), chart.timeAt(event.offsetX));
    }, {passive: false});
  }

  onClick(x, y) {
    const {chart} = this;
    const mark = chart.markAt(x, y);
    chart.laneName = chart.laneAt(y)?.name;
    // A click into a long bar asks for the logs at that time, not at the bar's beginning.
    if (mark) this.select(mark, mark.kind === 'message' ? mark.begin : Math.min(Math.max(chart.timeAt(x), mark.begin), mark.end));
    else this.moveCursor(x > GUTTER ? chart.timeAt(x) : chart.cursor);
  }

  onKey(event) {
    const {chart, model} = this;
    const isForControl = event.target.matches('select, input[type=search]') || event.key === 'Enter' && event.target.matches('button');
    const zoomIn = () => chart.zoom(1 / ZOOM_STEP);
    const action = {
      '+': zoomIn,
      '=': zoomIn,
      '-': () => chart.zoom(ZOOM_STEP),
      0: () => byId('zoom-all').click(),
      a: () => chart.pan(-120, 0),
      d: () => chart.pan(120, 0),
      v: () => model.violations.length && this.zoomToViolation(chart.violation),
      enter: () => chart.selected && chart.zoomTo(chart.selected.begin, chart.selected.end, 3),
      arrowup: () => this.stepLane(-1),
      arrowdown: () => this.stepLane(1),
      arrowleft: () => this.stepMark(-1),
      arrowright: () => this.stepMark(1),
    }[event.key.toLowerCase()];
    if (action && !isForControl && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      action();
    }
  }

  stepLane(step) {
    const {chart} = this;
    const {lanes} = chart.view;
    chart.laneName = lanes[Math.max(0, lanes.findIndex(lane => lane.name === chart.laneName) + step)]?.name ?? chart.laneName;
    chart.reveal(chart.cursor, chart.laneName);
  }

  /** Selects the next or the previous mark of the current lane, or of all lanes if none is current. */
  stepMark(step) {
    const {chart} = this;
    const {marks} = chart.lanes.get(chart.laneName) ?? chart.view;
    const current = chart.selected?.begin === chart.cursor ? marks.indexOf(chart.selected) : -1;
    const next = marks[current >= 0 ? current + step : firstIndex(marks, mark => mark.begin > chart.cursor) + Math.min(0, step)];
    if (next) this.select(next);
  }

  filter() {
    const view = this.model.filtered(Object.fromEntries(FILTERS.map(id => [id, byId(id).value])), !byId('brokers').checked);
    byId('count').textContent = `${view.marks.length.toLocaleString('en')} of ${this.model.marks.length.toLocaleString('en')} events`;
    byId('roles-of').textContent = this.model.states.length && byId('brokers').checked ? `of ${view.rolesOf.slice('partition '.length)}` : '';
    this.chart.show(view);
    this.moveCursor(this.chart.cursor);
  }

  moveCursor(time) {
    this.chart.cursor = time;
    this.chart.invalidate();
    showStory(this.chart.view.story, time, mark => this.select(mark));
    showOwners(this.model, byId('group').value || this.model.application && this.model.namesOf('group')[0], time);
    showReplicas(this.model, this.chart.view.partitions, time);
  }

  select(mark, time = mark.begin) {
    this.chart.selected = mark;
    this.moveCursor(time);
    this.chart.reveal(time, mark.lane);
    showMark(this.model, mark, other => this.select(other));
  }

  /** Filters by the subjects of a violation, and shows the time that explains it. */
  zoomToViolation(violation) {
    const {model, chart} = this;
    const ofSteps = model.transactionStepsOf(violation)[0]?.subjects.filter(each => !each.startsWith('partition ')) ?? [];
    for (const kind of SUBJECT_FILTERS) {
      byId(kind).value = model.namesOf(kind)
        .find(name => name === violation.subjects[kind] || ofSteps.includes(subjectOf(kind, name))) ?? '';
    }
    byId('client').value = model.clients.find(name => name === violation.subjects.node) ?? '';
    Object.assign(chart, {violation, selected: undefined, laneName: violation.subjects.node});
    this.filter();
    const [begin, end] = model.periodOf(violation, chart.view);
    chart.zoomTo(chart.view.messages.length ? Math.min(begin, end - ROUND_TRIPS_NANOS) : begin, end, 0.25);
    this.moveCursor(end);
    chart.draw(); // This gives the canvas its size.
    [chart.laneName, ...violation.evidence.map(mark => mark.lane)].forEach(lane => chart.reveal(end, lane));
    showViolation(model, violation, mark => this.select(mark));
  }
}

loadModel(byId('content').textContent).then(model => {
  window.timeline = new TimelinePage(model);
}).catch(error => {
  byId('title').textContent = `Failed to load the timeline: ${error.message}`;
});
