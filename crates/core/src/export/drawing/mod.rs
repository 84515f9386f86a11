//! Pictures of a moment as SVG: the stage, the space-time diagram, the logs.
//!
//! They are laid out by the crate `faultline-picture`, and only painted here.

mod paint;
pub(super) mod slide;
mod space_time;
pub(super) mod swarm_picture;

use crate::base::export_text::xml_text;
use crate::base::scene::{Moment, Scene};
use crate::lower_views::{seconds_text, table_of_scene};
use crate::picture::{self, Colour, Font, Picture, Rect, Shape, Subject};
use crate::playground::NO_PLAYGROUND;
use crate::run::event_text::EventFormatter;
use crate::run::node_table::NodeTable;
use crate::run::scene_builder;
use crate::sources::library;
use crate::{Error, HeadlessRun, Scenario, Session};
use faultline_kernel::{NodeId, Time};
use faultline_picture::internal as layout;
use faultline_sim::EventKind;

pub use paint::{Theme, paint};

// What commit 2356e37d calls them, for programs that were written against it.
#[doc(hidden)]
pub use self::{NODES_MAX as NODES_MOST, PictureKind as View};

/// The kind of a picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PictureKind {
    /// The stage: nodes, messages and clients, and the protocol's figure.
    Graph,
    /// A line for each node, time to the right, messages as arrows.
    SpaceTime,
    /// The logs of all nodes, one below the other.
    Log,
}

/// How many nodes a picture has at most.
pub const NODES_MAX: usize = 200;

/// The size of the stage, unless another is asked for.
pub const STAGE_SIZE: picture::Point = picture::Point::new(WIDTH, 600.0);

/// The width of a picture, in pixels.
const WIDTH: f32 = 1000.0;
/// How many columns a table has at most.
const COLUMNS_MAX: usize = 20;

/// Draws a scenario at a moment. A space-time diagram begins at `from`. There is no picture if the
/// run reaches its maximum length before that moment.
///
/// # Errors
/// What is wrong with the scenario, or that it has too many nodes.
pub fn draw(
    scenario: &Scenario,
    at: Time,
    from: Option<Time>,
    view: PictureKind,
) -> Result<Option<String>, Error> {
    if view == PictureKind::Graph {
        return draw_stage(scenario, at, STAGE_SIZE, Theme::Light);
    }
    let Some((recording, scene)) = play_to(scenario, at)? else { return Ok(None) };
    let drawing = if view == PictureKind::SpaceTime {
        space_time::lay_out(&recording, &scene, from)?
    } else {
        let table = NodeTable::of(recording.about, &recording.play, COLUMNS_MAX);
        table_of_scene(table, &recording.play, &scene).lay_out(WIDTH)
    };
    let heading = heading(&scenario.protocol, &scenario.title, at);
    let picture = layout::with_caption(drawing.into_picture(), &heading, "");
    Ok(Some(paint(&picture, Theme::Light, &heading)))
}

/// Draws the stage at a moment, as [`PictureKind::Graph`] does, in this size and theme. The title,
/// the time and the last important event stand below it.
///
/// # Errors
/// As of [`draw`].
pub fn draw_stage(
    scenario: &Scenario,
    at: Time,
    size: picture::Point,
    theme: Theme,
) -> Result<Option<String>, Error> {
    let Some((recording, scene)) = play_to(scenario, at)? else { return Ok(None) };
    let violations: Vec<u32> =
        recording.broken(0..scene.moment.events).map(|it| it.event).collect();
    let heading = heading(&scenario.protocol, &scenario.title, at);
    let sentence = last_marked_event(&recording).unwrap_or_default();
    let direction = picture::Direction::new(scenario, true, Some(at));
    let picture = picture::lay_out(&recording.play, &scene, &violations, size, direction);
    Ok(Some(paint(&layout::with_caption(picture, &heading, &sentence), theme, &heading)))
}

/// Draws the stage as the playground shows it: without a story, and with what is going on below it.
///
/// # Errors
/// As of [`draw`], or that the protocol has no playground.
pub fn draw_explained(
    scenario: &Scenario,
    at: Time,
    size: picture::Point,
    theme: Theme,
) -> Result<Option<String>, Error> {
    let Some((recording, scene)) = play_to(scenario, at)? else { return Ok(None) };
    let narration = recording.narration().ok_or_else(|| Error::new(NO_PLAYGROUND))?;
    let violations: Vec<u32> =
        recording.broken(0..scene.moment.events).map(|it| it.event).collect();
    let heading = heading(&scenario.protocol, &scenario.title, at);
    let remark = narration.remark();
    let direction = picture::Direction::new(scenario, false, None);
    let direction = direction.with_reader(None, remark.as_ref());
    let picture = picture::lay_out(&recording.play, &scene, &violations, size, direction);
    Ok(Some(paint(&layout::with_caption(picture, &heading, &narration.text()), theme, &heading)))
}

/// Draws the stage of a session at its moment, as [`draw_stage`] does.
#[must_use]
pub fn draw_session(session: &Session, size: picture::Point, theme: Theme) -> String {
    let (heading, sentence) = caption(session);
    paint(&layout::with_caption(session.picture(size), &heading, &sentence), theme, &heading)
}

/// The same, but of the stage only the part `in_sight`, which fills its place, and between it and
/// the caption another SVG with its width and height.
#[must_use]
pub fn draw_session_as_shown(
    session: &Session,
    size: picture::Point,
    in_sight: Rect,
    below: Option<(&str, picture::Point)>,
    theme: Theme,
) -> String {
    let (heading, sentence) = caption(session);
    let empty = layout::empty_picture(picture::Point::new(size.x, 0.0));
    let caption = layout::with_caption(empty, &heading, &sentence);
    let whole = |size| Rect::at(picture::Point::default(), size);
    let (mut parts, mut bottom) = (String::new(), 0.0);
    let mut add = |svg: &str, shown: Rect| {
        let (width, extent) = (size.x, shown.size());
        let height = (extent.y * width / extent.x.max(1.0)).round();
        parts += &format!(
            "<svg y=\"{bottom:.0}\" width=\"{width:.0}\" height=\"{height:.0}\" \
             preserveAspectRatio=\"xMidYMid slice\" viewBox=\"{:.1} {:.1} {:.1} {:.1}\">\n\
             {svg}</svg>\n",
            shown.left, shown.top, extent.x, extent.y
        );
        bottom += height;
    };
    add(&paint(&session.picture(size), theme, &heading), in_sight);
    if let Some((svg, size)) = below {
        add(svg, whole(size));
    }
    add(&paint(&caption, theme, &heading), whole(caption.size));
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {0:.0} {bottom:.0}\" \
         width=\"{0:.0}\" height=\"{bottom:.0}\" role=\"img\">\n<title>{1}</title>\n\
         {parts}</svg>\n",
        size.x,
        xml_text(&heading)
    )
}

/// The title of a session with its time, and its latest event.
fn caption(session: &Session) -> (String, String) {
    let sentence = session.sentence().map(|row| row.text).unwrap_or_default();
    (heading(session.protocol(), session.title(), session.moment().time), sentence)
}

/// A line of text by the middle of its left end.
fn text_at(start: picture::Point, text: &str, font: Font, colour: Colour) -> Shape {
    let size = picture::Point::new(layout::text_width(font, text), font.size);
    let rect = Rect::at(start - picture::Point::new(0.0, size.y / 2.0), size);
    Shape::Text(rect, text.to_owned(), font, colour)
}

/// Adds shapes that stand for nothing in the run.
fn push_mark(picture: &mut Picture, shapes: Vec<Shape>) {
    picture.marks.push(layout::mark(Subject::Legend, shapes));
}

/// The run and its scene at a moment, unless it reaches its maximum length before.
fn play_to(scenario: &Scenario, at: Time) -> Result<Option<(HeadlessRun, Scene)>, Error> {
    let mut recording = HeadlessRun::begin(scenario, true)?;
    let nodes = recording.members().len();
    if nodes > NODES_MAX {
        return Err(Error::new(format!(
            "{nodes} nodes are too many to draw; the maximum is {NODES_MAX}"
        )));
    }
    if !recording.play_until(at) {
        return Ok(None);
    }
    recording.play.run.skip_silent(at);
    let moment = Moment { events: recording.log().len(), time: at };
    let witnesses = witnesses(&recording);
    let scene = scene_builder::scene(recording.about, &recording.play, moment, &witnesses);
    Ok(Some((recording, scene)))
}

pub(super) fn title(protocol: &str, scenario: &str) -> String {
    let protocol = library::protocol_title(protocol);
    match scenario.is_empty() {
        true => protocol,
        false => format!("{protocol} · {}", crate::words::translated(scenario)),
    }
}

fn heading(protocol: &str, scenario: &str, time: Time) -> String {
    let seconds = ("seconds", crate::words::with_decimal_mark(seconds_text(time)).into());
    super::texts::say("export-heading", &[("title", title(protocol, scenario).into()), seconds])
}

fn witnesses(recording: &HeadlessRun) -> Vec<NodeId> {
    let log = recording.log();
    let broken = log.iter_from(0).filter(|record| record.kind() == EventKind::Broken);
    broken
        .flat_map(|record| {
            let second = match log.note(record).map(|note| note.args[1]) {
                Some(faultline_kernel::Value::Node(node)) => Some(node),
                _ => None,
            };
            record.node_id().into_iter().chain(second)
        })
        .collect()
}

/// The last marked event as a sentence, or the last note if no event is marked.
fn last_marked_event(recording: &HeadlessRun) -> Option<String> {
    let log = recording.log();
    let event_formatter = EventFormatter { about: recording.about, play: &recording.play };
    let last = |marked: bool| {
        (0..log.len()).rev().take(2_000).find(|event| {
            log.get(*event).is_some_and(|record| match marked {
                true => record.mark().is_some(),
                false => record.kind() == EventKind::Note,
            })
        })
    };
    let event = last(true).or_else(|| last(false))?;
    let row = event_formatter.row(event)?;
    Some(format!("{} s: {}", crate::words::with_decimal_mark(seconds_text(row.time)), row.text))
}
