// Draws the lanes on a canvas. Marks that fall on one pixel are drawn once, so a frame takes one pass over them.

const GUTTER = 148;
const AXIS = 24;
const ROW = 15;
const LABEL_HEIGHT = 12;
const MAX_ARROWS = 400;
const MAX_ARROW_NANOS = 3e9;
const MAX_LABELS = 40;
const COLORS = ['paper', 'panel', 'rule', 'ink', 'muted', 'leader', 'follower', 'ok', 'info', 'fail', 'fault', 'flush',
  'message', 'alarm'];
const STATUS_COLORS = {'in-sync': 'ok', 'under-replicated': 'info', offline: 'fail'};

class Chart {
  constructor(canvas, model) {
    this.canvas = canvas;
    this.pen = canvas.getContext('2d');
    this.model = model;
    this.scrollY = 0;
    this.cursor = model.begin;
    this.hits = [];
    this.zoomTo(model.begin, model.end, 0.02);
  }

  /** Resolves the colors of the style sheet, which depend on the theme. */
  readTheme() {
    this.colors = {};
    for (const name of COLORS) {
      this.canvas.style.color = `var(--${name})`;
      this.colors[name] = getComputedStyle(this.canvas).color;
    }
    this.fontFamily = getComputedStyle(this.canvas).fontFamily;
    this.invalidate();
  }

  show(view) {
    this.view = view;
    this.lanes = new Map(view.lanes.map(lane => [lane.name, lane]));
    this.invalidate();
  }

  // ---- the visible part ----

  get width() { return this.canvas.clientWidth; }
  x(time) { return GUTTER + (time - this.from) * this.pixelsPerNano; }
  timeAt(x) { return this.from + (x - GUTTER) / this.pixelsPerNano; }

  setRange(from, span) {
    const whole = this.model.end - this.model.begin;
    this.span = Math.min(Math.max(span, Math.min(20e3, whole / 100)), whole * 1.1);
    this.from = Math.min(Math.max(from, this.model.begin - this.span / 2), this.model.end - this.span / 2);
    this.invalidate();
  }

  zoomTo(begin, end, margin) {
    const span = (end - begin || Math.min(4e6, this.model.end - this.model.begin)) * (1 + 2 * margin);
    this.setRange((begin + end - span) / 2, span);
  }

  zoom(factor, fixedTime = this.cursor) {
    const part = (fixedTime - this.from) / this.span;
    this.setRange(this.from, this.span * factor);
    this.setRange(fixedTime - (part < 0 || part > 1 ? 0.5 : part) * this.span, this.span);
  }

  pan(dx, dy) {
    this.scrollY += dy;
    this.setRange(this.from + dx / this.pixelsPerNano, this.span);
  }

  reveal(time, laneName) {
    if (time < this.from || time > this.from + this.span) this.setRange(time - this.span / 2, this.span);
    this.layOut();
    const lane = this.lanes.get(laneName);
    if (lane) this.scrollY += Math.min(0, lane.top - AXIS) + Math.max(0, lane.top + lane.height - this.canvas.clientHeight);
    this.invalidate();
  }

  /** Gives each lane its place. The lanes of nodes grow if there is room. */
  layOut() {
    const minHeight = lane => lane.type === 'node' ? (lane.hasRoles ? 54 : 37) : lane.type === 'metadata' ? 34 : lane.rows * ROW + 13;
    const lanes = this.view.lanes;
    const room = this.canvas.clientHeight - AXIS;
    const needed = lanes.reduce((sum, lane) => sum + minHeight(lane), 0);
    const growing = lanes.filter(lane => lane.type === 'node' || lane.type === 'client');
    const extra = Math.floor(Math.min(30, Math.max(0, room - needed) / growing.length));
    this.contentHeight = needed;
    this.scrollY = Math.max(0, Math.min(this.scrollY, needed - room));
    let top = AXIS - this.scrollY;
    for (const lane of lanes) {
      lane.top = top;
      lane.height = minHeight(lane) + (lane.type === 'node' || lane.type === 'client' ? extra : 0);
      lane.middle = top + (lane.type === 'node' ? lane.height - 13 : lane.height - 7);
      top += lane.height;
    }
    this.pixelsPerNano = (this.width - GUTTER) / this.span;
  }

  laneAt(y) {
    return this.view.lanes.find(lane => lane.top <= y && y < lane.top + lane.height);
  }

  /** The mark nearest to a point. Of overlapping ones, the one on top wins. */
  markAt(x, y) {
    let best = {distance: 4};
    for (const hit of x > GUTTER && y > AXIS ? this.hits : []) {
      const distance = hit.isLine ? distanceToLine(hit, x, y)
        : Math.hypot(Math.max(hit.x0 - x, 0, x - hit.x1), Math.max(hit.y0 - y, 0, y - hit.y1));
      if (distance <= best.distance) best = {distance, mark: hit.mark};
    }
    return best.mark;
  }

  // ---- drawing ----

  invalidate() {
    this.frame ||= requestAnimationFrame(() => this.draw());
  }

  draw() {
    this.frame = 0;
    const {canvas, pen} = this;
    const height = canvas.parentElement.clientHeight;
    // A size in fractions of pixels would blur the text.
    Object.assign(canvas.style, {width: `${canvas.parentElement.clientWidth}px`, height: `${height}px`});
    canvas.width = this.width * devicePixelRatio;
    canvas.height = height * devicePixelRatio;
    pen.scale(devicePixelRatio, devicePixelRatio);
    pen.textBaseline = 'middle';
    pen.font = `11px ${this.fontFamily}`;
    this.right = this.width;
    this.hits = [];
    this.labels = [];
    this.layOut();
    const lanes = this.view.lanes.filter(lane => lane.top < height && lane.top + lane.height > AXIS);
    const messages = this.visible(this.view.messages);
    this.hasArrows = messages.length <= MAX_LABELS || messages.length <= MAX_ARROWS && this.span <= MAX_ARROW_NANOS;
    if (this.violation) {
      const left = this.clamped(this.violation.begin);
      this.box('alarm', left, 0, this.clamped(this.violation.end) - left, height);
    }
    const ticks = this.ticks();
    ticks.forEach(tick => this.box('rule', Math.round(tick.x), 0, 1, height, 0.5));
    lanes.forEach(lane => this.drawLane(lane));
    if (this.hasArrows) this.drawArrows(messages);
    if (this.violation?.order) this.drawOrder(this.violation.order.steps);
    this.drawSelection();
    this.model.violations.forEach(violation => this.box('fail', this.x(violation.end) - 1, 0, 2, height));
    this.box('ink', Math.round(this.x(this.cursor)), 0, 1, height, 0.8);
    this.labels.forEach(label => this.drawLabel(label));
    this.drawNames(lanes, height);
    this.drawAxis(ticks);
  }

  visible(marks) {
    const found = [];
    const stop = firstIndex(marks, mark => mark.begin > this.from + this.span);
    for (let i = 0; i < stop; i++) if (marks[i].end >= this.from) found.push(marks[i]);
    return found;
  }

  clamped(time) {
    return Math.min(Math.max(this.x(time), GUTTER - 4), this.right + 4);
  }

  box(color, x, y, width, height, alpha = 1) {
    this.pen.globalAlpha = alpha;
    this.pen.fillStyle = this.colors[color];
    this.pen.fillRect(x, y, width, height);
    this.pen.globalAlpha = 1;
  }

  /** As much of a text as fits. */
  fitted(text, room) {
    let shown = room < 30 ? '' : text.slice(0, 160);
    while (shown.length > 2 && this.pen.measureText(shown).width > room) {
      shown = `${shown.slice(0, Math.min(shown.length - 2, room / 4))}…`;
    }
    return shown;
  }

  text(color, text, x, y, room = Infinity) {
    this.pen.fillStyle = this.colors[color];
    this.pen.fillText(this.fitted(text, room), x, y);
  }

  /** Reserves the place of a label. It ends before any label that has its place already. */
  addLabel(color, whole, x0, y, room, background = 'paper') {
    if (room < 30 || x0 < GUTTER) return;
    const inLine = this.labels.filter(other => Math.abs(other.y - y) < LABEL_HEIGHT && other.x1 > x0);
    const text = this.fitted(whole, Math.min(room, this.right - x0, ...inLine.map(other => other.x0 - x0 - 4)));
    if (text) this.labels.push({color, background, text, x0, x1: x0 + this.pen.measureText(text).width, y});
  }

  /** Labels are drawn last and with a halo, so that no line strikes them through. */
  drawLabel({color, background, text, x0, y}) {
    Object.assign(this.pen, {strokeStyle: this.colors[background], lineWidth: 3, lineJoin: 'round'});
    this.pen.strokeText(text, x0, y);
    this.text(color, text, x0, y);
  }

  /** The color of a mark, and its top and height in its lane. */
  shapeOf(mark, lane) {
    const rowTop = lane.top + (lane.height - 6 - lane.rows * ROW) / 2 + mark.row * ROW;
    switch (mark.kind) {
      case 'operation': return [mark.status, rowTop, ROW - 1];
      case 'role': return [STATUS_COLORS[mark.status] ?? mark.status, lane.top + 4, ROW];
      case 'outage': return ['muted', lane.top, lane.height - 1];
      case 'fault':
        if (lane.type === 'faults') return ['fault', rowTop, ROW - 1];
        // The clients of a real test have no operations, which leaves space for a label.
        if (lane.type === 'node' || this.model.state) return ['fault', lane.top + (lane.hasRoles ? 21 : 4), 13];
        return ['fault', lane.top, 7];
      case 'flush': return [mark.status || 'flush', lane.middle + 6, 4];
      case 'message': return [mark.status || 'message', lane.middle - 2, 4];
      default: return ['ink', lane.middle - 4, 8];
    }
  }

  drawLane(lane) {
    this.box('rule', 0, lane.top + lane.height - 1, this.right, 1);
    if (lane.type !== 'faults') this.box('rule', GUTTER, Math.round(lane.middle), this.right, 1, 0.7);
    const marks = this.visible(lane.marks);
    for (const kind of ['outage', 'message', 'role', 'flush', 'log', 'operation', 'fault']) {
      if (kind === 'message' && this.hasArrows) continue;
      const drawn = [];
      const painted = {ok: [], other: []}; // The right edge so far, by row. A success never hides a failure.
      for (const mark of marks) {
        if (mark.kind !== kind) continue;
        const x0 = this.clamped(mark.begin);
        const x1 = Math.max(kind === 'message' ? 0 : this.clamped(mark.end), x0 + (kind === 'message' ? 1 : kind === 'fault' ? 3 : 2));
        const edges = mark.status === 'fail' || mark.status === 'info' ? painted.other : painted.ok;
        if (x1 < edges[mark.row ?? 0] + 1 && !mark.isEvidence) continue;
        edges[mark.row ?? 0] = x1;
        const [color, y0, height] = this.shapeOf(mark, lane);
        const isTinted = kind === 'outage' || kind === 'fault' || lane.type === 'metadata' && kind === 'role';
        this.box(color, x0, y0, x1 - x0 > 8 ? x1 - x0 - 1 : x1 - x0, height, isTinted ? 0.22 : kind === 'message' ? 0.6 : 1);
        if (isTinted) this.box(kind === 'outage' && mark.label !== 'stopped' ? 'fault' : color, x0, y0, 2, height);
        drawn.push({mark, x0, x1, y0, y1: y0 + height, background: isTinted ? 'paper' : color,
          textColor: isTinted || color === 'follower' ? 'ink' : 'paper'});
      }
      this.addLabels(drawn);
      drawn.forEach(hit => this.hits.push(hit));
    }
    this.hits.filter(hit => hit.mark.isEvidence && hit.mark.lane === lane.name).forEach(hit => this.outline(hit, 'fail'));
  }

  /** A label stands in its bar, or behind it up to the next one. */
  addLabels(drawn) {
    const nextInRow = [];
    for (const hit of drawn.toReversed()) {
      const {mark, x0, x1, y0, y1} = hit;
      const left = Math.max(x0, GUTTER) + 5;
      const next = nextInRow[mark.row ?? 0] ?? this.right;
      nextInRow[mark.row ?? 0] = x0;
      if (mark.kind === 'outage') {
        this.addLabel('muted', mark.label, left, y1 - 9, x1 - left);
      } else if (y1 - y0 >= 13 && (x1 - left > Math.max(42, next - x1 - 10) || x1 - left > 200 || mark.kind === 'role')) {
        this.addLabel(hit.textColor, mark.label, left, (y0 + y1 + 1) / 2, Math.min(x1, next) - left - 4, hit.background);
      } else if ((y1 - y0 >= 13 || mark.kind === 'log' && this.model.application?.includes(mark.lane)) && next - x1 > 60) {
        this.addLabel(mark.kind === 'fault' ? 'fault' : 'muted', mark.label, x1 + 5, (y0 + y1 + 1) / 2, next - x1 - 10);
      }
    }
  }

  outline({x0, x1, y0, y1}, color) {
    this.pen.strokeStyle = this.colors[color];
    this.pen.lineWidth = 2;
    this.pen.strokeRect(x0 - 2, y0 - 2, x1 - x0 + 4, y1 - y0 + 4);
  }

  drawArrows(messages) {
    const taken = this.hits.filter(hit => hit.mark.kind === 'operation' || hit.mark.kind === 'role');
    for (const mark of messages) {
      const y0 = this.lanes.get(mark.lane).middle;
      const y1 = this.lanes.get(mark.to).middle;
      // A message that never arrives ends after a few pixels.
      const hit = {mark, isLine: true, x0: this.x(mark.begin), y0, x1: this.x(mark.end) + (mark.isOpen ? 6 : 0),
        y1: mark.isOpen ? y0 + (y1 > y0 ? 20 : -20) : y1};
      this.arrow(hit, mark.isOpen ? 'fail' : mark.status || 'message', 1);
      this.hits.push(hit);
      const x = (2 * hit.x0 + hit.x1) / 3 + 6;
      const y = (2 * hit.y0 + hit.y1) / 3;
      const width = this.pen.measureText(mark.label).width;
      const overlaps = other => x < other.x1 && other.x0 < x + width && y - 6 < other.y1 && other.y0 < y + 6;
      if (messages.length <= MAX_LABELS && !taken.some(overlaps)) {
        this.addLabel(mark.status || 'muted', mark.label, x, y, Infinity);
      }
    }
  }

  arrow({mark, x0, y0, x1, y1}, color, lineWidth) {
    const {pen} = this;
    pen.strokeStyle = pen.fillStyle = this.colors[color];
    pen.lineWidth = lineWidth;
    pen.setLineDash(mark.isRequest ? [] : [4, 3]);
    pen.beginPath();
    pen.moveTo(x0, y0);
    pen.lineTo(x1, y1);
    pen.stroke();
    pen.setLineDash([]);
    if (mark.isOpen) {
      pen.fillText('✕', x1 - 4, y1);
      return;
    }
    const angle = Math.atan2(y1 - y0, x1 - x0);
    pen.beginPath();
    pen.moveTo(x1, y1);
    for (const side of [-0.4, 0.4]) pen.lineTo(x1 - 7 * Math.cos(angle + side), y1 - 7 * Math.sin(angle + side));
    pen.fill();
  }

  /** Joins the points at which the operations of the longest valid order take effect, and writes the state at each. */
  drawOrder(steps) {
    const {pen} = this;
    const points = steps.filter(({mark}) => this.hits.some(hit => hit.mark === mark))
      .map(step => ({...step, x: this.x(step.time), y: this.shapeOf(step.mark, this.lanes.get(step.mark.lane))[1] + ROW}));
    pen.lineWidth = 1.5;
    points.forEach(({x, y, state, isImpossible}, i) => {
      const color = isImpossible ? 'fail' : 'ink';
      const from = points[Math.max(0, i - 1)];
      pen.strokeStyle = this.colors[color];
      pen.setLineDash(isImpossible ? [4, 3] : []);
      pen.stroke(new Path2D(`M ${from.x} ${from.y} L ${x} ${y}`));
      pen.setLineDash([]);
      this.box(color, x - 3, y - 3, 6, 6);
      const label = isImpossible ? 'impossible' : `= ${state}`;
      const width = pen.measureText(label).width;
      this.addLabel(color, label, x - width - 5, y + 10, Infinity);
    });
  }

  drawSelection() {
    const exchange = this.selected?.exchange;
    for (const hit of this.hits) {
      if (hit.mark !== this.selected && !(exchange && hit.mark.exchange === exchange)) continue;
      if (hit.isLine) this.arrow(hit, 'ink', 2); else this.outline(hit, 'ink');
    }
  }

  drawNames(lanes, height) {
    this.box('panel', 0, 0, GUTTER, height);
    for (const lane of lanes) {
      const y = lane.top + lane.height / 2;
      this.box('rule', 0, lane.top + lane.height - 1, GUTTER, 1);
      if (lane.name === this.laneName) this.box('leader', 0, lane.top, 3, lane.height - 1);
      this.pen.font = `${lane.type === 'client' ? 400 : 600} 12px ${this.fontFamily}`;
      this.text('ink', lane.name, 14, lane.roles ? y - 7 : y, GUTTER - 18);
      this.pen.font = `11px ${this.fontFamily}`;
      if (lane.roles) this.text('muted', lane.roles, 14, y + 8, GUTTER - 18);
    }
    this.box('rule', GUTTER - 1, 0, 1, height);
    const part = (height - AXIS) / this.contentHeight;
    if (part < 1) this.box('muted', GUTTER - 5, AXIS + this.scrollY * part, 4, Math.max(12, (height - AXIS) * part), 0.6);
  }

  ticks() {
    const wanted = Math.max(1, 100 / this.pixelsPerNano);
    const power = 10 ** Math.floor(Math.log10(wanted));
    const step = [1, 2, 5, 10].map(factor => factor * power).find(each => each >= wanted);
    const digits = Math.max(0, 9 - Math.floor(Math.log10(step)));
    const ticks = [];
    for (let n = Math.ceil(this.from / step); n * step < this.from + this.span && ticks.length < 100; n++) {
      // In a history without times, each entry takes a nanosecond.
      ticks.push({x: this.x(n * step), label: this.model.end < 1e7 ? `${n * step} ns` : seconds(n * step, digits)});
    }
    return ticks;
  }

  drawAxis(ticks) {
    this.box('paper', 0, 0, this.right, AXIS);
    this.box('rule', 0, AXIS - 1, this.right, 1);
    const x = this.violation ? this.x(this.violation.end) : 0;
    const width = x >= GUTTER && x <= this.right ? this.pen.measureText(this.violation.kind).width + 12 : 0;
    const left = Math.min(x - 1, this.right - width);
    for (const tick of ticks) {
      const end = tick.x + 6 + this.pen.measureText(tick.label).width;
      this.box('muted', Math.round(tick.x), AXIS - 6, 1, 5);
      if (end < this.right && (end < left || tick.x > left + width)) this.text('muted', tick.label, tick.x + 4, 12);
    }
    if (width) {
      this.box('fail', left, 4, width, AXIS - 4);
      this.text('paper', this.violation.kind, left + 6, 14);
    }
    if (!this.hasArrows) this.text('muted', 'zoom in for arrows', 14, 12);
  }
}

function distanceToLine({x0, y0, x1, y1}, x, y) {
  const along = ((x - x0) * (x1 - x0) + (y - y0) * (y1 - y0)) / ((x1 - x0) ** 2 + (y1 - y0) ** 2 || 1);
  const part = Math.min(1, Math.max(0, along));
  return Math.hypot(x0 + part * (x1 - x0) - x, y0 + part * (y1 - y0) - y);
}
