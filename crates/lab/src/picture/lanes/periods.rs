//! What lasts or spans lanes: bars on one lane, bands across all, and the cut.

use super::outages::Outage;
use super::{BAND, Diagram, EVENTS_MAX, draw_note, latest, note_size};
use crate::catalogue::words::{self, plain};
use crate::picture::canvas::{Align, Canvas, pill_size};
use crate::picture::cells::SmallBox;
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect};
use crate::picture::shapes::{Colour, Paint, Shape, Subject};
use crate::picture::view_of_run::{ViewOfRun, colour_of};
use faultline_kernel::illustration::{Band, Bar, Lanes};
use faultline_kernel::{NodeId, Span, Time};

/// The share of the width of its words that a bar or a band wants on the axis. Events within it
/// bring the rest.
const WIDTH_SHARE: f32 = 0.4;
/// The length of the point in which a bar ends that still lasts.
const TIP: f32 = 8.0;
/// The gap between the words of a bar and its duration.
const TIME_GAP: f32 = 10.0;
/// Where in a bar or a band its words may stand, from its left end (0) to its right end (1).
const SHARES: [f32; 9] = [0.5, 0.38, 0.62, 0.25, 0.75, 0.12, 0.88, 0.0, 1.0];

/// A bar, or without a node a band, in words and colours.
pub(super) struct Period {
    pub(super) node: Option<NodeId>,
    pub(super) from: Time,
    pub(super) until: Option<Time>,
    pub(super) look: SmallBox,
    pub(super) is_timed: bool,
}

impl Period {
    /// Its times, each with the width that it wants on the axis.
    pub(super) fn knots(&self, filled_width: u8) -> impl Iterator<Item = (Time, f32)> {
        let more = if self.look.is_filled { f32::from(filled_width) } else { 0.0 };
        let begin = (self.from, self.look.size().x * WIDTH_SHARE + more);
        std::iter::once(begin).chain(self.until.map(|until| (until, 0.0)))
    }

    /// What is in sight of it.
    fn rect(&self, diagram: &Diagram<'_>) -> Option<Rect> {
        let [left, right] = diagram.stretch(self.from, self.until.unwrap_or(diagram.now))?;
        let (area, half) = (diagram.rows.area, half_height(diagram));
        let (top, bottom) = match self.node {
            Some(node) => diagram.rows.y(node).map(|y| (y - half, y + half))?,
            None => (area.top, area.bottom - BAND),
        };
        Some(Rect { left, top, right: right.max(left + 3.0), bottom })
    }
}

pub(super) fn bars(run: &ViewOfRun<'_>, lanes: &Lanes) -> Vec<Period> {
    let period = |bar: &Bar| Period {
        node: Some(bar.node),
        from: bar.from,
        until: bar.until,
        look: SmallBox::of(run, &bar.cell),
        is_timed: bar.is_timed,
    };
    // An old bar that still lasts is in sight, too.
    let (earlier, last) = lanes.bars.split_at(lanes.bars.len().saturating_sub(2 * EVENTS_MAX));
    let lasting = earlier.iter().filter(|bar| bar.until.is_none()).take(EVENTS_MAX);
    lasting.chain(last).map(period).collect()
}

pub(super) fn bands(run: &ViewOfRun<'_>, lanes: &Lanes) -> Vec<Period> {
    let period = |band: &Band| {
        let colour = colour_of(band.tint).unwrap_or(Colour::Soft);
        let look = SmallBox { text: run.say(&band.words), colour, is_filled: false };
        Period { node: None, from: band.from, until: band.until, look, is_timed: false }
    };
    latest(&lanes.bands, EVENTS_MAX).iter().map(period).collect()
}

pub(super) fn half_height(diagram: &Diagram<'_>) -> f32 {
    (diagram.rows.pitch * 0.18).clamp(8.0, 15.0)
}

/// How far a bar or an outage reaches above and below a lane at a time; 0 if there is none.
pub(super) fn reach(diagram: &Diagram<'_>, node: NodeId, time: Time) -> f32 {
    let covers = |bar: &Period| {
        bar.node == Some(node) && bar.from <= time && bar.until.is_none_or(|until| time <= until)
    };
    let is_out = |it: &Outage| it.node == node && (it.from..=it.until).contains(&time);
    if diagram.bars.iter().any(covers) || diagram.outages.iter().any(is_out) {
        half_height(diagram)
    } else {
        0.0
    }
}

pub(super) fn draw_bands(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    for band in &diagram.bands {
        let Some(rect) = band.rect(diagram) else { continue };
        canvas.begin(Subject::Figure);
        canvas.boxed(Rect { right: rect.right - 1.5, ..rect }, 4.0, Paint::faint(band.look.colour));
    }
}

/// A bar that is in sight.
pub(super) struct DrawnBar<'a> {
    subject: Subject,
    look: &'a SmallBox,
    rect: Rect,
    /// How far a line around it reaches.
    pub(super) rim: f32,
    /// How long it lasted, if it says so.
    pub(super) duration: Option<Span>,
    is_open: bool,
    /// The index of its mark.
    mark: usize,
}

impl<'a> DrawnBar<'a> {
    /// Draws a bar without its words. One that still lasts ends in a point.
    pub(super) fn new(
        canvas: &mut Canvas,
        subject: Subject,
        look: &'a SmallBox,
        rect: Rect,
        is_open: bool,
    ) -> Self {
        let (radius, mark) = ((rect.size().x / 2.0).min(5.0), canvas.picture.marks.len());
        canvas.begin(subject);
        let is_open = is_open && rect.size().x > 2.0 * TIP;
        if is_open {
            let Rect { left, top, right, bottom } = rect;
            let (neck, corner) = (right - TIP, 2.5);
            let points = [
                (left, top + corner),
                (left + corner, top),
                (neck, top),
                (right, rect.centre().y),
                (neck, bottom),
                (left + corner, bottom),
                (left, bottom - corner),
                (left, top + corner),
            ];
            let points = points.map(|(x, y)| Point::new(x, y));
            // A step that points at the bar outlines this box.
            canvas.boxed(rect, radius, Paint::default());
            canvas.path(points, Paint::outline(Colour::Paper, 2.0));
            canvas.path(points, look.paint());
        } else {
            canvas.boxed(rect, radius, Paint::outline(Colour::Paper, 2.0));
            canvas.boxed(rect, radius, look.paint());
        }
        Self { subject, look, rect, rim: 0.0, duration: None, is_open, mark }
    }
}

pub(super) fn draw_bars<'a>(canvas: &mut Canvas, diagram: &'a Diagram<'_>) -> Vec<DrawnBar<'a>> {
    let draw = |bar: &'a Period| {
        let (subject, rect) = (Subject::InFigure(bar.node?), bar.rect(diagram)?);
        let until = bar.until.filter(|it| *it <= diagram.now);
        if until.is_some() && is_stub(diagram, &bar.look, rect) {
            return None;
        }
        let duration = bar.is_timed.then(|| until.unwrap_or(diagram.now).since(bar.from));
        Some(DrawnBar {
            duration,
            ..DrawnBar::new(canvas, subject, &bar.look, rect, until.is_none())
        })
    };
    diagram.bars.iter().filter_map(draw).collect()
}

/// Whether so much of a bar has left the picture that the rest has no space for its words.
pub(super) fn is_stub(diagram: &Diagram<'_>, look: &SmallBox, rect: Rect) -> bool {
    rect.left <= diagram.rows.area.left
        && rect.size().x < look.size().x / 2.0
        && !look.text.is_empty()
}

/// The points of the cut, from top to bottom: it crosses each lane at a right angle.
fn cut_line(diagram: &Diagram<'_>) -> Vec<Point> {
    let half = Point::new(0.0, diagram.rows.pitch * 0.12);
    let crossing = |node: &NodeId| {
        let (_, time) = diagram.lanes.cut.iter().find(|it| it.0 == *node)?;
        diagram.at(*node, *time).map(|point| [point - half, point + half])
    };
    let points: Vec<Point> = diagram.rows.nodes.iter().filter_map(crossing).flatten().collect();
    let left = diagram.rows.area.left;
    let is_in_sight = points.iter().any(|point| point.x >= left);
    points.iter().filter(|_| is_in_sight).map(|it| Point::new(it.x.max(left), it.y)).collect()
}

/// Shades what lies before the cut, once that crosses all lanes.
pub(super) fn draw_before_cut(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let (line, area) = (cut_line(diagram), diagram.rows.area);
    let (Some(first), Some(last)) = (line.first(), line.last()) else { return };
    if line.len() == 2 * diagram.rows.nodes.len() {
        let (top, bottom) = (area.top + BAND, area.bottom - BAND);
        let around = [(last.x, bottom), (area.left, bottom), (area.left, top), (first.x, top)];
        canvas.begin(Subject::Figure);
        canvas.path(
            [&line[..], &around.map(|(x, y)| Point::new(x, y))].concat(),
            Paint::faint(Colour::Good),
        );
    }
}

pub(super) fn draw_cut(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let line = cut_line(diagram);
    if !line.is_empty() {
        canvas.begin(Subject::Figure);
        canvas.path(line, Paint::line(Colour::Good, 3.0).dashed_if(true));
    }
}

/// The centres of words of this width within a rectangle, at this height.
pub(super) fn centres_within(rect: Rect, width: f32, y: f32) -> [Point; 9] {
    let spare = rect.size().x - width;
    SHARES.map(|share| Point::new(rect.left + width / 2.0 + share * spare, y))
}

/// Writes the words of bars in them, and returns the bars that have no space for that.
pub(super) fn write_in_bars<'a, 'b>(
    canvas: &mut Canvas,
    diagram: &Diagram<'_>,
    bars: &'b [DrawnBar<'a>],
) -> Vec<&'b DrawnBar<'a>> {
    let mut too_short = Vec::new();
    // A later bar lies on an earlier one.
    for bar @ &DrawnBar { look, rect, mark, .. } in bars.iter().rev() {
        let inner = Rect { right: rect.right - if bar.is_open { TIP / 2.0 } else { 0.0 }, ..rect };
        let time = bar.duration.map(duration_words).unwrap_or_default();
        let place = |(text, time, font): (&'_ str, &'_ str, Font)| {
            let more = if time.is_empty() { 0.0 } else { font.width(time) + TIME_GAP };
            let size = font.measure(text) + Point::new(more, 0.0);
            let centres = centres_within(inner.grown(-2.5), size.x, rect.centre().y);
            let place =
                diagram.place(canvas, size, centres).filter(|_| size.x + 5.0 <= inner.size().x)?;
            Some((place, text.to_owned(), time.to_owned(), font))
        };
        let (large, small, text) = (diagram.rows.font(), Font::SMALL_BOLD, look.text.as_str());
        let forms =
            [(text, &*time, large), (text, &time, small), (text, "", large), (text, "", small)];
        let number = number_of(diagram, bar, bars).map(|it| (it, "", large));
        let mut is_timed = time.is_empty();
        match forms.into_iter().chain(number).find_map(place) {
            _ if text.is_empty() && time.is_empty() => {}
            Some((place, text, time, font)) => {
                let thin = Font { is_bold: false, ..font };
                let words = Rect { right: place.left + font.width(&text), ..place };
                let behind = Rect { left: place.right - thin.width(&time), ..place };
                is_timed |= !time.is_empty();
                let texts = [(words, text, font), (behind, time, thin)];
                let texts = texts.into_iter().filter(|it| !it.1.is_empty());
                let shapes =
                    texts.map(|(rect, text, font)| Shape::Text(rect, text, font, look.ink()));
                canvas.picture.marks[mark].shapes.extend(shapes);
            }
            None if !text.is_empty() && !is_stub(diagram, look, rect) => too_short.push(bar),
            None => {}
        }
        if !is_timed {
            write_duration(canvas, diagram, bar, &time);
        }
        canvas.taken.push(rect);
    }
    too_short
}

/// The number in which the words of a bar end, if a wider one on its lane has the same words before
/// another number, and no step points at these.
fn number_of<'a>(
    diagram: &Diagram<'_>,
    bar: &DrawnBar<'a>,
    all: &[DrawnBar<'_>],
) -> Option<&'a str> {
    let (words, number) = bar.look.text.rsplit_once(' ')?;
    let is_like = |it: &DrawnBar<'_>| {
        let is_wide = it.rect.size().x >= it.look.size().x + TIP;
        is_wide
            && it.subject == bar.subject
            && it.look.text.rsplit_once(' ').is_some_and(|it| it.0 == words)
    };
    let pointer = diagram.run.direction.and_then(|it| it.pointer);
    let is_pointed =
        pointer.iter().flat_map(|it| it.targets()).any(|it| it.1 == Some(&bar.look.text));
    let is_number = number.bytes().all(|it| it.is_ascii_digit());
    (is_number && !is_pointed && all.iter().any(is_like)).then_some(number)
}

fn duration_words(span: Span) -> String {
    if span.0 == 0 { plain("picture-at-once") } else { words::span(span) }
}

/// Writes beside a bar how long it lasted.
fn write_duration(canvas: &mut Canvas, diagram: &Diagram<'_>, bar: &DrawnBar<'_>, time: &str) {
    let (font, rect) = (diagram.rows.font(), bar.rect.grown(bar.rim));
    let size = note_size(time, font);
    let off = (rect.size() + size) * 0.5 + Point::new(4.0, 2.5);
    let sides = [(off.x, 0.0), (0.0, -off.y), (0.0, off.y), (-off.x, 0.0)];
    let centres = sides.map(|(x, y)| rect.centre() + Point::new(x, y));
    let is_free = |centre: &Point| {
        let (y, place) = (Some(centre.y), Rect::around(*centre, size));
        let on_lane =
            diagram.bars.iter().filter(|it| it.node.and_then(|it| diagram.rows.y(it)) == y);
        let calls = super::clients::in_sight(diagram).into_iter().map(|it| it.1);
        on_lane.filter_map(|it| it.rect(diagram)).chain(calls).all(|it| it.gap_to(place) >= 2.0)
    };
    // Left of a bar at the edge, the words would be moved back onto it.
    let is_within =
        |centre: &Point| centre.x >= rect.left || centre.x - size.x / 2.0 >= diagram.rows.area.left;
    let centres = centres.into_iter().filter(is_within).filter(is_free);
    if let Some(place) = diagram.place(canvas, size, centres) {
        canvas.begin(Subject::Figure);
        draw_note(canvas, place, time, font, bar.look.colour);
    }
}

/// Writes the words of these bars beside them, those of the bands, and the name of the cut.
pub(super) fn write_beside(
    canvas: &mut Canvas,
    diagram: &Diagram<'_>,
    bars: &[&DrawnBar<'_>],
    font: Font,
) {
    let bars = bars.iter().map(|bar| (Some(bar.subject), bar.look, bar.rect.grown(bar.rim)));
    let bands = diagram.bands.iter().rev();
    let bands = bands.filter_map(|band| Some((None, &band.look, band.rect(diagram)?)));
    for (subject, look @ SmallBox { text, colour, .. }, rect) in bars.chain(bands) {
        let place = |font: Font| {
            let size = note_size(text, font);
            let off = size.y / 2.0 + 2.5;
            let heights = match subject {
                // A dot on the bar may be higher than it.
                Some(_) => vec![
                    rect.top - off,
                    rect.bottom + off,
                    rect.top - off - 2.0,
                    rect.bottom + off + 2.0,
                ],
                None => vec![
                    rect.top + size.y / 2.0,
                    rect.top + size.y + off,
                    rect.bottom - size.y / 2.0,
                    rect.centre().y,
                ],
            };
            let behind = Point::new(rect.right + size.x / 2.0 + 2.5, rect.centre().y);
            let before = Point::new(rect.left - size.x / 2.0 - 2.5, rect.centre().y);
            let centres = heights.into_iter().flat_map(|y| centres_within(rect, size.x, y));
            let on_lane = [behind, before];
            Some((diagram.place(canvas, size, centres.chain(on_lane))?, font))
        };
        // The words of a narrow band would reach into the next one.
        let is_wide = subject.is_some() || font.width(text) + 8.0 <= rect.size().x;
        let large = is_wide.then(|| place(font)).flatten();
        match (large.or_else(|| place(Font::SMALL_BOLD)), subject) {
            (Some((place, font)), Some(subject)) => {
                // The last mark of a client is its latest bar, at which a step may point.
                let is_client = matches!(subject, Subject::Client(_));
                canvas.begin(if is_client { Subject::Figure } else { subject });
                draw_note(canvas, place, text, font, *colour);
            }
            (Some((place, font)), None) => {
                canvas.begin(Subject::Figure);
                canvas.text(place.centre(), Align::Middle, text, font, look.ink());
                canvas.taken.push(place);
            }
            // Words that are about to leave the picture may go a little earlier.
            (None, _) if rect.left <= diagram.rows.area.left => {}
            (None, _) => canvas.picture.left_out.push(text.clone()),
        }
    }
    write_cut(canvas, diagram);
}

pub(super) fn cut_name(run: &ViewOfRun<'_>) -> String {
    let own = run.say_if_known(&[run.about.id, "picture", "cut"], &[]);
    own.unwrap_or_else(|| plain("picture-cut"))
}

fn write_cut(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let (line, run) = (cut_line(diagram), diagram.run);
    let (Some(first), Some(last)) = (line.first(), line.last()) else { return };
    let name = cut_name(run);
    let beyond = [10.0, 24.0, 38.0].into_iter().map(|it| Point::new(0.0, it));
    let ends = beyond.flat_map(|off| [*first - off, *last + off]);
    let between = line.windows(2).map(|two| two[0].towards(two[1], 0.5));
    let size = pill_size(&name);
    if let Some(rect) = diagram.place(canvas, size, ends.chain(between)) {
        canvas.begin(Subject::Figure);
        canvas.pill(rect, &name, Paint::area(Colour::Good));
        canvas.taken.push(rect);
    }
}
