//! Pictures of a moment as SVG: the graph of the nodes, the space-time diagram, the logs.
//!
//! They are drawn from the same scenes as the page, in the colours of its light theme.

mod graph;
mod node_and_message;
mod spacetime;
mod svg;
mod log_table;

use crate::base::export_text::shortened;
use crate::base::scene::{Moment, Scene};
use crate::run::scene_builder;
use crate::sources::library;
use crate::{Error, HeadlessRun, Scenario};
use faultline_kernel::{NodeId, Time};
use faultline_sim::EventKind;
use svg::{INK, Point, SOFT, Svg, TextStyle};

// What commit 2356e37d calls them, for programs that were written against it.
#[doc(hidden)]
pub use self::{NODES_MAX as NODES_MOST, PictureKind as View};

/// The kind of a picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PictureKind {
    /// The nodes in a ring, and the messages between them.
    Graph,
    /// A line for each node, time to the right, messages as arrows.
    SpaceTime,
    /// The logs of all nodes, one below the other.
    Log,
}

/// How many nodes a picture has at most.
pub const NODES_MAX: usize = 200;

/// The width of a picture and its margin, in pixels.
const WIDTH: f32 = 1000.0;
const MARGIN: f32 = 28.0;
/// The upper end of the drawing, below the title.
const TOP: f32 = 70.0;
/// How many characters of the title fit beside the time.
const TITLE_CHARS_MAX: usize = 80;

/// The data that a picture is drawn from.
struct DrawingInput<'a> {
    recording: &'a HeadlessRun,
    scene: &'a Scene,
    /// The beginning of a space-time diagram.
    from: Option<Time>,
}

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
    let subject = DrawingInput { recording: &recording, scene: &scene, from };
    let mut svg = match view {
        PictureKind::Graph => graph::draw(&subject),
        PictureKind::SpaceTime => spacetime::draw(&subject)?,
        PictureKind::Log => log_table::draw(&subject),
    };
    let title = title(scenario);
    let heading = shortened(&title, TITLE_CHARS_MAX);
    svg.text((MARGIN, 36.0), &heading, TextStyle::new(18.0, INK).start().bold());
    let time = format!("{} s", seconds_text(at));
    svg.text((WIDTH - MARGIN, 36.0), &time, TextStyle::new(16.0, SOFT).end());
    Ok(Some(svg.finish(&format!("{title}, at {time}"))))
}

fn title(scenario: &Scenario) -> String {
    let protocol = library::protocol_title(&scenario.protocol);
    match scenario.title.is_empty() {
        true => protocol,
        false => format!("{protocol} · {}", scenario.title),
    }
}

/// A time in seconds, without trailing zeros.
fn seconds_text(time: Time) -> String {
    let text = time.to_string();
    let text = text.trim_end_matches('0');
    text.strip_suffix('.').unwrap_or(text).to_owned()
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

/// The point at a share of the way between two points.
fn interpolate((x, y): Point, (to_x, to_y): Point, share: f32) -> Point {
    (x + (to_x - x) * share, y + (to_y - y) * share)
}

/// Writes a sentence in several lines, of which the last is at `bottom`.
fn sentence(svg: &mut Svg, text: &str, bottom: f32) {
    const LINE_CHARS: usize = 118;
    let mut lines = vec![String::new()];
    for word in text.split(' ') {
        let last = lines.last_mut().expect("there is always one");
        if !last.is_empty() && last.chars().count() + word.chars().count() >= LINE_CHARS {
            lines.push(word.to_owned());
        } else {
            last.push_str(if last.is_empty() { "" } else { " " });
            last.push_str(word);
        }
    }
    for (line, y) in lines.iter().rev().zip(0_u8..) {
        svg.text((MARGIN, bottom - f32::from(y) * 19.0), line, TextStyle::new(14.5, INK).start());
    }
}
