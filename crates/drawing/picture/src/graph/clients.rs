//! Clients beside the nodes that they asked. A client keeps its answer until the next request, but
//! a step shows only those that have something to do with it.

use super::chips::{self, Chip};
use super::{Drawing, labels};
use crate::base::canvas::Align;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::keys::Piece;
use crate::base::shapes::{Colour, Paint, Subject, colour_of};
use crate::input::clients::{RequestState, SceneClient};
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;
use faultline_kernel::illustration::{FigurePlace, Tint};
use faultline_kernel::{NodeId, Span};

/// How many clients are shown while the run moves, and at a step.
const CLIENTS_MAX: usize = 3;
const AT_STEP_MAX: usize = 6;
/// For how many latencies after its request has ended a step still shows a client.
const LINGER_LATENCIES: u64 = 6;
/// A shorter wait only comes from the pauses between the lines of a script.
const WAIT_MIN: Span = Span::millis(1);
/// The space around the words of a request, and the width of the sign before them.
const PADDING: Point = Point::new(10.0, 6.0);
const SIGN_WIDTH: f32 = 20.0;

pub(super) fn draw(drawing: &mut Drawing<'_>) {
    let run = drawing.run;
    // A client that has a lane is on the stage already, but only lanes of nodes show whom it asks.
    let has_lanes = run.lanes().is_some_and(|lanes| !lanes.nodes.is_empty());
    let shown = match run.is_at_step() {
        _ if run.direction.hidden.has("clients") => Vec::new(),
        true => at_step(run),
        false => in_motion(run),
    };
    for (client, waiting) in shown {
        let has_lane = has_lanes && drawing.canvas.has_mark(Subject::Client(client.id));
        if drawing.is_present(client.node) && !has_lane {
            draw_client(drawing, &client, waiting);
        }
    }
}

/// The client that asked last and those that wait, one for each node. The earliest comes first, so
/// that a new client does not take its place.
fn in_motion(run: &ShownRun<'_>) -> Vec<(SceneClient, usize)> {
    let (mut shown, mut clients) =
        (Vec::<(SceneClient, usize)>::new(), run.source.latest_clients());
    let latest = clients.last().map(|client| client.id);
    // On lanes a client stands at the present, so an old answer would seem to be given now.
    let is_dated = run.lanes().is_some() && run.illustration.figure_place == FigurePlace::Alone;
    let recent = run.source.clients_within(run.latency);
    while let Some(client) = clients.pop() {
        let is_explained = run.explanation.request.is_some_and(|it| it.asked == client.asked_at);
        // Beside a sentence about other nodes, an old answer would be taken for a part of it.
        let subject = &run.explanation.nodes;
        let fits = subject.is_empty()
            || subject.contains(&client.node)
            || run.direction.position.is_some();
        // An old wait would be taken for that of the distances which are drawn now.
        let may_mislead = is_dated || (is_free_play(run) && !run.sites.is_empty());
        let is_related = recent.contains(&client.id) || (fits && !may_mislead);
        let is_current =
            (Some(client.id) == latest && is_related) || client.state == RequestState::Waiting;
        let is_wanted = !run.illustration.has_quiet_clients
            || (run.direction.remark.is_none() && !run.direction.view.is_empty());
        let has_space =
            shown.len() < CLIENTS_MAX && shown.iter().all(|it| it.0.node != client.node);
        if is_explained || (is_current && is_wanted && has_space) {
            shown.insert(0, (client, 0));
        }
    }
    // The reader's own request is never quiet, and no steady load takes its place.
    if is_free_play(run)
        && !is_dated
        && let Some(own) = run.source.readers_client()
        && shown.iter().all(|(other, _)| *other != own)
    {
        shown.retain(|(other, _)| other.id != own.id && other.node != own.node);
        shown.insert(0, (own, 0));
    }
    shown
}

/// Whether the run has no story, which would say itself what matters.
fn is_free_play(run: &ShownRun<'_>) -> bool {
    run.direction.steps.is_empty()
}

/// The clients that a step names. At each other node the client that has waited longest, with the
/// number that wait there, or else the one that was answered last.
fn at_step(run: &ShownRun<'_>) -> Vec<(SceneClient, usize)> {
    if run.illustration.has_quiet_clients && run.passes_over_clients() {
        return Vec::new();
    }
    let mut recent = run.source.clients_within(Span(run.latency.0.max(1_000) * LINGER_LATENCIES));
    let (mut open, mut clients) = (run.source.open_requests(), run.source.clients());
    if run.points_at(Part::Clients) && recent.is_empty() && open.is_empty() {
        clients = run.source.latest_clients();
        recent.extend(clients.last().map(|client| client.id));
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
        !(run.scene.is_down(request.node) && clients.iter().any(has_moved))
    });
    let named = || clients.iter().filter(|client| run.points_at(Part::Client(client.id)));
    let at_node = |node: NodeId| {
        let waiting = || open.iter().filter(move |request| request.node == node);
        let here = |id| clients.iter().find(|client| client.node == node && client.id == id);
        let client = waiting().next().or_else(|| recent.iter().copied().find_map(here))?;
        named().all(|it| it.node != node).then(|| (client, waiting().count()))
    };
    let others = run.scene.nodes.iter().filter_map(|node| at_node(node.id)).take(AT_STEP_MAX);
    let all = named().map(|client| (client, 0)).chain(others);
    all.map(|(client, waiting)| (client.clone(), waiting)).collect()
}

/// A sign with the request as a chip, and below them what has come of it.
fn draw_client(drawing: &mut Drawing<'_>, client: &SceneClient, waiting: usize) {
    let run = drawing.run;
    let (request, (state, colour)) = (heading(run, client), outcome(run, client, waiting));
    let font = Font { size: labels::font(drawing, true).size.min(13.0), is_bold: true };
    let asked = font.wrap(&request, font.width(&request).min(10.0 * font.size));
    let chip = labels::measure(font, &asked) + PADDING;
    // Most answers fit into this width, so the client stays where it is.
    let width = (SIGN_WIDTH + chip.x).max(7.5 * font.size);
    let lines = font.wrap(&state, width.max(font.width(&state) * 0.72));
    let told = labels::measure(font, &lines);
    let subject = Subject::Client(client.id);
    let key = subject.key().and(client.node.0.into());
    let Some(rect) = place(drawing, client, Point::new(width.max(told.x), chip.y + told.y + 4.0))
    else {
        // Between many nodes, a single line may still fit.
        if !is_aside(run, client) {
            drawing.canvas.begin_keyed(subject, key);
            let texts = [run.named_value(request, state.clone()), state];
            texts.iter().find_map(|text| labels::beside_node(drawing, client.node, text, colour));
        }
        return;
    };
    let outline = drawing.outline(client.node);
    let block = drawing.places.blocks.get(client.node.index()).copied().unwrap_or(outline);
    let (canvas, line) = (&mut drawing.canvas, Paint::line(colour, 1.5));
    canvas.begin(subject);
    canvas.piece(Piece::new(key.and_text("line")));
    labels::join_to_node(canvas, rect.grown(1.0), outline.grown(2.0), block, line);
    canvas.piece(Piece::new(key));
    canvas.boxed(rect.grown(3.0), 8.0, Paint::default());
    labels::clear_ground(canvas, rect);
    let middle = Point::new(rect.centre().x + SIGN_WIDTH / 2.0, rect.top + chip.y / 2.0);
    let sign = middle - Point::new(f32::midpoint(chip.x, SIGN_WIDTH) + 1.0, 0.0);
    canvas.piece(Piece::new(key.and_text("sign")));
    canvas.sign(sign, SIGN_WIDTH - 3.0, icondata_lu::LuUser.data, Colour::Soft);
    let mut piece =
        Piece::at(client.node, key.and(client.request.into())).coming_from(key.and_text("sign"));
    piece
        .cargo
        .extend((client.state == RequestState::Waiting).then(|| chips::request_key(client.node)));
    canvas.piece(piece);
    let ink = match chips::have_places(run) {
        true => request_chip(run, client, colour).draw_ground(canvas, Rect::around(middle, chip)),
        false => Colour::Ink,
    };
    canvas.paragraph(middle, Align::Middle, &asked, font, font.line_height(), ink);
    canvas.piece(Piece::at(client.node, key.and_text("outcome")));
    let below = Point::new(rect.centre().x, rect.bottom - told.y / 2.0);
    canvas.paragraph(below, Align::Middle, &lines, font, font.line_height(), colour);
    canvas.keep_clear(&[rect.centre(), outline.centre()]);
}

/// The look of a request: in the colour of its value, and solid once it is done.
fn request_chip(run: &ShownRun<'_>, client: &SceneClient, outcome: Colour) -> Chip {
    let values = run.source.request(client.request).map(|it| it.values).unwrap_or_default();
    let colour = values.into_iter().find_map(|(_, value)| colour_of(Tint::Of(value)));
    Chip {
        colour: colour.unwrap_or(Colour::Soft),
        is_final: outcome == Colour::Good,
        ..Chip::default()
    }
}

/// A figure that fills the stage matters more than a client for which it has no space nearby.
fn is_aside(run: &ShownRun<'_>, client: &SceneClient) -> bool {
    run.illustration.figure_place == FigurePlace::Alone
        && run.lanes().is_none()
        && !run.points_at(Part::Client(client.id))
        && !run.points_at(Part::Clients)
}

/// The place that the plan keeps for the client of a node, or else the nearest free one.
fn place(drawing: &Drawing<'_>, client: &SceneClient, size: Point) -> Option<Rect> {
    let (outline, canvas) = (drawing.outline(client.node), &drawing.canvas);
    labels::reserved(
        drawing,
        drawing.places.aside(client.node).client.filter(|_| chips::have_places(drawing.run)),
        outline,
        size,
    )
    .or_else(|| {
        let search = if is_aside(drawing.run, client) { labels::around } else { labels::anywhere };
        search(canvas, outline.grown(8.0), size, drawing.places.nodes.area.grown(-2.0)).found
    })
}

/// The request of a client. A view may have several, so it calls them by their names.
fn heading(run: &ShownRun<'_>, client: &SceneClient) -> String {
    let request = run.source.request(client.request).and_then(|it| run.request_words(&it));
    let Some(request) = request else { return run.client_name(client.id) };
    if run.direction.view.is_empty() {
        return request;
    }
    let name = run.own_client_name(client.id).unwrap_or_else(|| client.id.to_string());
    run.shared("picture-client-asks", &[("client", name.into()), ("request", request.into())])
}

/// What has come of the request of a client, at a node where so many wait.
fn outcome(run: &ShownRun<'_>, client: &SceneClient, waiting: usize) -> (String, Colour) {
    let wants_times = run.direction.hidden.wants_details("clients");
    match client.state {
        // A time that ran on would change the picture in every frame.
        // A story that hides parts of its picture is not about times.
        RequestState::Waiting
            if !(run.is_at_step() && (wants_times || run.direction.hidden.0.is_empty()))
                || (waiting < 2 && run.scene.moment.time.since(client.asked_at) < WAIT_MIN) =>
        {
            (run.plain("picture-waiting"), Colour::Warning)
        }
        RequestState::Waiting => {
            let time = run.span(run.scene.moment.time.since(client.asked_at));
            let time = time.replace(' ', "\u{a0}");
            let arguments = [("time", time.into()), ("others", waiting.saturating_sub(1).into())];
            (run.shared("picture-waits", &arguments), Colour::Warning)
        }
        RequestState::Answered(event) => {
            let answer = run.source.answer(event).expect("the answer has been given");
            let text =
                run.answer_words(&answer).unwrap_or_else(|| run.answer_in_full(event, &answer));
            let has_time = wants_times || is_free_play(run);
            let wait = if has_time { run.source.wait_for(client, event) } else { None };
            // After a refusal such as “ask n1”, the words “at once” would read like an order.
            let wait = wait.filter(|wait| wait.0 > 0 || answer.kind.done);
            let text = with_wait(run, text, answer.kind.id, wait);
            let is_good = answer.kind.done && !answer.is_wrong;
            (text, if is_good { Colour::Good } else { Colour::Warning })
        }
        RequestState::Refused => (run.plain("picture-unanswered"), Colour::Warning),
        RequestState::GivenUp => (run.plain("picture-gave-up"), Colour::Warning),
    }
}

/// An answer of this kind with the time that its client waited.
fn with_wait(run: &ShownRun<'_>, result: String, kind: &str, wait: Option<Span>) -> String {
    let Some(wait) = wait else { return result };
    let id = match kind {
        _ if wait.0 == 0 => "picture-answered-at-once",
        "done" => "picture-done-in",
        _ => "picture-answered-after",
    };
    let time = run.span(wait).replace(' ', "\u{a0}");
    run.shared(id, &[("result", result.into()), ("time", time.into())])
}
