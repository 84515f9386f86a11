//! What stands beside a node: the property that broke there, its timeout, and its client.
//!
//! A violation is a red box with the name of the property; the nodes that show it get a red ring.
//!
//! A client stays on its node's side of a wall, and avoids areas and arrows where there is space.
//! Over a figure that fills the stage, other than lanes, it is left out if its arrow would cross
//! the figure, unless a step names it.

use super::arrangement::Arrangement;
use super::callout_place::{COVERING_COST, CROSSING_COST, connector, place};
use super::card_rows;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Shape, Subject};
use crate::input::clients::{RequestState, SceneClient};
use crate::input::evidence::Deadline;
use crate::input::scene::Condition;
use crate::input::shown_run::{ShownRun, Violation};
use crate::input::target::Part;
use faultline_kernel::illustration::{Content, Figure, FigurePlace};
use faultline_kernel::{NodeId, Span};

/// The widths at which the text of a callout is wrapped, in the order in which they are tried.
const WRAP_WIDTHS: [f32; 3] = [170.0, 110.0, 76.0];
const PADDING: f32 = 7.0;
const SIGN_WIDTH: f32 = 21.0;
/// For how many latencies a client stays after its request has ended.
const LINGER_LATENCIES: u64 = 6;
/// How many nodes have their clients shown.
const CLIENTS_MAX: usize = 6;
/// The width and height of each of several clients that wait.
const WAITING_SIZE: f32 = 14.0;
/// How near to a node a text is that counts as its name.
const NAME_GAP: f32 = 10.0;

/// A sign and a few lines in a box, with an arrow.
struct Callout {
    subject: Subject,
    node: NodeId,
    sign: &'static str,
    heading: String,
    text: String,
    paint: Paint,
    /// Whether the arrow comes from the node.
    is_told: bool,
    /// How many clients wait here. Several stand in a row below the lines.
    waiting: usize,
    /// The share that is left of a timer, whose bar is below the lines.
    time_left: Option<f32>,
}

/// Says that a property broke, at the node where it did, and with `is_named` which one.
pub(crate) fn draw_violation(
    canvas: &mut Canvas,
    run: &ShownRun<'_>,
    nodes: &Arrangement,
    is_named: bool,
) {
    let Some(Violation { node: Some(node), property, .. }) = run.violation else { return };
    let callout = Callout {
        subject: Subject::Violation,
        node,
        sign: icondata_lu::LuTriangleAlert.data,
        heading: run.plain("picture-violated"),
        text: if is_named { run.property_name(property) } else { String::new() },
        paint: Paint::area(Colour::Violation),
        is_told: false,
        waiting: 0,
        time_left: None,
    };
    callout.draw(canvas, nodes, f32::MAX);
}

/// The timeout for which a node is waiting, unless its card has a bar for that.
pub(crate) fn draw_deadline(canvas: &mut Canvas, run: &ShownRun<'_>, nodes: &Arrangement) {
    let Some(Deadline { node, label, left, whole }) = &run.evidence.deadline else { return };
    let card = run.illustration.cards.get(node.index());
    if card.is_some_and(|card| card.rows.iter().any(|row| matches!(row.content, Content::Timer))) {
        return;
    }
    let rounded = Span(left.0.next_multiple_of(1_000));
    let callout = Callout {
        subject: Subject::InFigure(*node),
        node: *node,
        sign: icondata_lu::LuTimer.data,
        heading: label.clone(),
        text: run.shared("picture-time-left", &[("time", rounded.into())]),
        paint: Paint::outline(Colour::Warning, 1.8),
        is_told: false,
        waiting: 0,
        time_left: Some(float(left.0) / float(whole.0.max(1))),
    };
    callout.draw(canvas, nodes, CROSSING_COST);
}

/// The clients that a step names. At each other node the client that has waited longest, or else
/// the one that was answered last.
pub(crate) fn draw_clients(canvas: &mut Canvas, run: &ShownRun<'_>, nodes: &Arrangement) {
    let (direction, are_quiet) = (&run.direction, run.illustration.has_quiet_clients);
    if are_quiet && direction.passes_over_clients() {
        return;
    }
    let is_alone = run.illustration.figure_place == FigurePlace::Alone;
    let lanes = match &run.illustration.figure {
        Some(Figure::Lanes(lanes)) => Some(lanes),
        _ => None,
    };
    // On lanes its arrow begins at the present, so an old answer would seem to be given now.
    let is_dated =
        is_alone && lanes.is_some() && !(direction.is_followed || direction.is_narrated());
    let latencies = if is_dated { 1 } else { LINGER_LATENCIES };
    let mut recent = run.source.clients_within(Span(run.latency.0.max(1_000) * latencies));
    let mut open = run.source.open_requests();
    let mut clients = run.source.clients();
    // Beside a sentence, an old answer would be taken for a part of it.
    if direction.is_narrated() {
        recent.extend(run.evidence.client.filter(|_| direction.is_followed));
        recent.retain(|id| Some(*id) == run.evidence.client);
        let shows_all = !(direction.is_followed && (are_quiet || is_alone));
        open.retain(|it| shows_all || Some(it.id) == run.evidence.client);
    }
    // A client that has a lane is on the stage already, but only lanes of nodes show whom it asks.
    let has_nodes = lanes.is_some_and(|lanes| !lanes.nodes.is_empty());
    for list in [&mut open, &mut clients].into_iter().filter(|_| has_nodes) {
        list.retain(|it| !canvas.has_mark(Subject::Client(it.id)));
    }
    for client in &mut clients {
        // In a chain, the answer comes from another node than the one that was asked.
        if let RequestState::Answered(event) = client.state {
            client.node = run.source.answer(event).map_or(client.node, |answer| answer.node);
        }
    }
    // A client that has asked again elsewhere no longer waits for a node that is down.
    open.retain(|request| {
        let has_moved = |it: &SceneClient| it.id == request.id && it.node != request.node;
        run.scene.nodes[request.node.index()].condition != Condition::Down
            || !clients.iter().any(has_moved)
    });
    let named = || {
        clients.iter().filter(|client| {
            run.direction.targets().iter().any(|target| target.part == Part::Client(client.id))
        })
    };
    for client in named() {
        client_callout(run, client, 0).draw_client(canvas, run, nodes, f32::MAX);
    }
    let at_node = |node: NodeId| {
        if named().any(|client| client.node == node) {
            return None;
        }
        let here = || clients.iter().filter(move |client| client.node == node);
        let waiting = || open.iter().filter(move |request| request.node == node);
        let latest = || recent.iter().find_map(|id| here().find(|client| client.id == *id));
        Some(client_callout(run, waiting().next().or_else(latest)?, waiting().count()))
    };
    // A figure that fills the stage matters more than a client whose arrow would cross it.
    let limit = if is_alone && lanes.is_none() { CROSSING_COST } else { f32::MAX };
    for callout in run.scene.nodes.iter().filter_map(|node| at_node(node.id)).take(CLIENTS_MAX) {
        let gives_way = direction.is_narrated() && callout.waiting == 1;
        callout.draw_client(canvas, run, nodes, if gives_way { COVERING_COST } else { limit });
    }
}

fn client_callout(run: &ShownRun<'_>, client: &SceneClient, waiting: usize) -> Callout {
    let request = run.source.request(client.request).and_then(|it| run.request_words(&it));
    let heading = match (request, run.own_client_name(client.id)) {
        (Some(request), name) => {
            let name = name.unwrap_or_else(|| client.id.to_string());
            run.shared(
                "picture-client-asks",
                &[("client", name.into()), ("request", request.into())],
            )
        }
        (None, _) => run.client_name(client.id),
    };
    let (text, colour) = match client.state {
        RequestState::Waiting => {
            let time = run.span(run.scene.moment.time.since(client.asked_at));
            let time = time.replace(' ', "\u{a0}");
            let arguments = [("time", time.into()), ("others", waiting.saturating_sub(1).into())];
            (run.shared("picture-waits", &arguments), Colour::Soft)
        }
        RequestState::Answered(event) => {
            let answer = run.source.answer(event).expect("the answer has been given");
            let text =
                run.answer_words(&answer).unwrap_or_else(|| run.answer_in_full(event, &answer));
            (
                text,
                if answer.kind.done && !answer.is_wrong { Colour::Good } else { Colour::Warning },
            )
        }
        RequestState::Refused => (run.plain("picture-unanswered"), Colour::Warning),
        RequestState::GivenUp => (run.plain("picture-gave-up"), Colour::Warning),
    };
    Callout {
        subject: Subject::Client(client.id),
        node: client.node,
        sign: icondata_lu::LuUser.data,
        heading,
        text,
        paint: Paint::outline(colour, 1.4),
        is_told: matches!(client.state, RequestState::Answered(_)),
        waiting,
        time_left: None,
    }
}

impl Callout {
    fn lines(&self, width: f32) -> Vec<(String, Font)> {
        let wrapped = |text: &str, font: Font| {
            font.wrap(text, width).into_iter().map(move |line| (line, font))
        };
        wrapped(&self.heading, Font::SMALL_BOLD).chain(wrapped(&self.text, Font::SMALL)).collect()
    }

    /// At a step about clients, one that has no space with its request is drawn without that.
    fn draw_client(
        mut self,
        canvas: &mut Canvas,
        run: &ShownRun<'_>,
        nodes: &Arrangement,
        limit: f32,
    ) {
        self.draw(canvas, nodes, limit);
        if let Subject::Client(id) = self.subject
            && !canvas.has_mark(self.subject)
            && run.direction.is_pointing()
            && !run.direction.passes_over_clients()
        {
            self.heading = run.client_name(id);
            self.draw(canvas, nodes, limit);
        }
    }

    /// Draws it if its best place costs less than `limit`.
    fn draw(&self, canvas: &mut Canvas, nodes: &Arrangement, limit: f32) {
        let outline = with_name(canvas, self.node, nodes.outlines[self.node.index()]);
        let mut lines_before = 0;
        let placed = WRAP_WIDTHS.iter().filter_map(|width| {
            let lines = self.lines(*width);
            if std::mem::replace(&mut lines_before, lines.len()) == lines.len() {
                return None;
            }
            let widest = lines.iter().map(|(line, font)| font.width(line)).fold(0.0, f32::max);
            let height = float(lines.len()) * (Font::SMALL.line_height() + 1.0);
            let has_row = self.waiting > 1 || self.time_left.is_some();
            let height = height + if has_row { WAITING_SIZE + 2.0 } else { 0.0 };
            let size = Point::new(widest + SIGN_WIDTH + 2.0 * PADDING, height + PADDING + 2.0);
            let (cost, rect) = place(canvas, nodes, outline, size, limit)?;
            Some((cost + 14.0 * float(lines.len()), rect, lines))
        });
        let Some((_, rect, lines)) = placed.min_by(|one, other| one.0.total_cmp(&other.0)) else {
            return canvas.picture.left_out.extend([self.heading.clone(), self.text.clone()]);
        };
        let (line, ink) = match self.paint.stroke {
            Some((colour, _)) => (colour, Colour::Ink),
            None => (Colour::Violation, Colour::Paper),
        };
        canvas.begin(self.subject);
        let mut ends = connector(rect, outline);
        if self.is_told {
            ends.reverse();
        }
        match self.time_left {
            Some(_) => canvas.path(ends, Paint::line(line, 1.6)),
            None => canvas.arrow(&ends, Paint::line(line, 1.6)),
        }
        canvas.keep_clear(&ends);
        canvas.boxed(rect, 12.0, self.paint);
        canvas.sign(Point::new(rect.left + PADDING + 8.0, rect.centre().y), 16.0, self.sign, ink);
        for (place, (line, font)) in lines.iter().enumerate() {
            let middle = rect.top + 4.5 + (float(place) + 0.5) * (font.line_height() + 1.0);
            canvas.text(
                Point::new(rect.left + PADDING + SIGN_WIDTH, middle),
                Align::Left,
                line,
                *font,
                ink,
            );
        }
        let first = Point::new(rect.left + PADDING + SIGN_WIDTH + 5.0, rect.bottom - 12.0);
        let space = rect.right - PADDING - 6.0 - first.x;
        if let Some(share) = self.time_left {
            let track = Rect::at(first - Point::new(5.0, 5.0), Point::new(space + 8.0, 9.0));
            card_rows::timer(canvas, track, share);
        }
        let pitch = (space / float(self.waiting.max(2) - 1)).clamp(6.0, WAITING_SIZE);
        let shown = if self.waiting > 1 { (space / pitch + 1.01) as usize } else { 0 };
        for place in 0..self.waiting.min(shown) {
            let centre = first + Point::new(float(place) * pitch, 0.0);
            canvas.sign(centre, WAITING_SIZE, self.sign, Colour::Warning);
        }
        canvas.taken.push(rect);
    }
}

/// The outline of a node together with a name that stands beside it.
fn with_name(canvas: &Canvas, node: NodeId, outline: Rect) -> Rect {
    let mut whole = outline;
    for mark in canvas.picture.marks.iter().filter(|it| it.subject == Subject::Node(node)) {
        for shape in &mark.shapes {
            if let Shape::Text(name, ..) = shape
                && name.gap_to(outline) < NAME_GAP
            {
                whole = whole.joined(*name);
            }
        }
    }
    whole
}
