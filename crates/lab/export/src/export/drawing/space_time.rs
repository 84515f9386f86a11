//! Which part of a run the space-time diagram in a file shows, and how large it is.

use super::WIDTH;
use crate::lower_views::{annotations_of_scene, diagram_of_scene};
use faultline_kernel::{Span, Time};
use faultline_picture::lower_views::Drawing;
use faultline_picture::{Point, Scene};
use faultline_scenario::{Error, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Record};

/// How many messages are drawn if no beginning is given.
const DEFAULT_MESSAGES: usize = 60;
/// How many messages are drawn at most.
const MESSAGES_MAX: usize = 5_000;
/// The shortest time that is drawn if no beginning is given.
const SHOWN_TIME_MIN: Span = Span(20_000);
/// The height of a row, and that of a row in a diagram of many nodes.
const ROW_HEIGHT: f32 = 84.0;
const LOW_ROW_HEIGHT: f32 = 34.0;
const HIGH_ROWS_MAX: u16 = 12;
/// The height of the axis and the margins together.
const FRAME_HEIGHT: f32 = 40.0;

pub(super) fn lay_out(
    recording: &HeadlessRun,
    scene: &Scene,
    scenario: &Scenario,
    from: Option<Time>,
) -> Result<Drawing, Error> {
    let until = scene.moment.time;
    if from.is_some_and(|from| from >= until && from > Time::ZERO) {
        return Err(Error::new("the diagram begins after its end"));
    }
    let length = until.since(from.unwrap_or_else(|| default_start(recording, until)));
    let diagram = diagram_of_scene(recording.about, &recording.play, scene, length);
    let count = diagram.run.arrows.len();
    if count > MESSAGES_MAX {
        return Err(Error::new(format!(
            "{count} messages are too many to draw; set a later --from"
        )));
    }
    let rows = u16::try_from(diagram.rows.len()).unwrap_or(u16::MAX);
    let row_height = if rows <= HIGH_ROWS_MAX { ROW_HEIGHT } else { LOW_ROW_HEIGHT };
    let size = Point::new(WIDTH, FRAME_HEIGHT + row_height * f32::from(rows));
    let annotations = annotations_of_scene(&recording.play, scene, scenario, &diagram);
    Ok(diagram.lay_out_sheet(&annotations, size))
}

/// The time at which the first of the last messages was sent. Routine messages do not count, and
/// the lines of a recording do. It is before the moment, though all may have been sent just then.
fn default_start(recording: &HeadlessRun, until: Time) -> Time {
    let log = recording.log();
    let is_relevant = |record: &&Record| match record.kind() {
        EventKind::Send => !recording.about.messages[usize::from(record.subkind())].routine,
        kind => kind == EventKind::Note && recording.play.is_recording(),
    };
    let all = (0..log.len()).rev().filter_map(|event| log.get(event));
    let first = all.filter(is_relevant).take(DEFAULT_MESSAGES).last();
    first.map_or(Time::ZERO, |it| it.time).min(Time(until.0.saturating_sub(SHOWN_TIME_MIN.0)))
}
