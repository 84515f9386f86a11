//! The timeline: a slider with lanes for the branches and marks for the milestones.

use crate::actions::course_place;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::swipes::Finger;
use crate::diagram::pointer_place::share_of_width;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::state::time_scale::horizon_for;
use crate::widgets::branch_lanes::{BranchLane, branch_lanes};
use crate::widgets::playback_controls::PlaybackRefs;
use crate::widgets::shared_widgets::milestone_class;
use faultline_kernel::Time;
use faultline_session::{Command, Session, StoryView, captions, describe};
use faultline_sim::MarkLevel;
use web_sys::Element;
use yew::prelude::*;

/// The distance between two lanes, and the position of the first one, in pixels.
const LANE_SPACING: u32 = 8;
const FIRST_LANE_Y: u32 = 22;
/// This many lanes have a position of their own. All others share the last one.
const LANES_MAX: usize = 3;
/// Marks are so far apart that at most this many fit on the timeline.
const MARKS_MAX: u64 = 14;
/// Interventions may be closer to each other, so that a reader finds each of theirs again.
const INTERVENTIONS_MAX: u64 = 40;
/// A click this near to a mark, in pixels, goes to its moment.
const MARK_REACH: f64 = 12.0;
/// A pointer that has moved this many pixels drags the playhead, and no longer clicks.
const DRAG_PIXELS: u32 = 4;
/// How far an arrow key moves the playhead, as a share of the timeline.
const ARROW_KEY_SHARE: f64 = 0.02;

/// What the timeline is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) playback_refs: PlaybackRefs,
    /// The time at its right end, if any moment up to there may be chosen, played or not.
    #[prop_or_default]
    pub(crate) until: Option<Time>,
    pub(crate) send: Callback<UserAction>,
}

/// The state of the pointer on the timeline.
#[derive(Clone, Copy)]
enum Press {
    Up,
    DownAt(i32),
    Dragging,
    /// A finger changes nothing until it is clear that it does not scroll the page.
    Touching(Finger),
}

impl Press {
    /// The state after an event. If that moves the playhead, also how far a mark attracts it.
    fn after(self, event: &PointerEvent) -> (Self, Option<f64>) {
        let (x, y) = (event.client_x(), event.client_y());
        match (event.type_().as_str(), self) {
            ("pointerdown", _) if event.button() != 0 => (self, None),
            ("pointerdown", _) => match Finger::landing(event) {
                Some(finger) => (Self::Touching(finger), None),
                None => (Self::DownAt(x), Some(MARK_REACH)),
            },
            ("pointermove", Self::Touching(finger)) => match finger.moved_to(x, y) {
                Finger::Drags => (Self::Dragging, Some(0.0)),
                finger => (Self::Touching(finger), None),
            },
            ("pointermove", Self::DownAt(from)) if from.abs_diff(x) < DRAG_PIXELS => (self, None),
            ("pointermove", Self::DownAt(_) | Self::Dragging) => (Self::Dragging, Some(0.0)),
            ("pointerup", Self::Touching(Finger::Taps(..))) => (Self::Up, Some(MARK_REACH)),
            _ => (Self::Up, None),
        }
    }
}

/// The time at the right end, in microseconds. With a story it is the story's end. Otherwise it is
/// beyond the recorded part of the run.
pub(crate) fn horizon(session: &Session) -> u64 {
    let newest =
        describe::branches(session.timeline()).iter().map(|row| row.end.time.0).max().unwrap_or(0);
    if let Some(end) = session.story().end().filter(|end| end.0 >= newest) {
        return end.0;
    }
    horizon_for(Time(newest).max(session.timeline().moment().time))
}

/// The position of a moment on the timeline, in percent.
pub(crate) fn percent(time: Time, horizon: u64) -> String {
    let hundredths = time.0.saturating_mul(10_000) / horizon.max(1);
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}

/// The timeline.
#[component]
pub(crate) fn Timeline(props: &Props) -> Html {
    let track = use_node_ref();
    let press = use_mut_ref(|| Press::Up);
    let (lanes, horizon, now, end, steps) = props.lab.read(|session| {
        (
            branch_lanes(&describe::branches(session.timeline())),
            props.until.map_or_else(|| horizon(session), |until| until.0),
            session.timeline().moment().time,
            props.until.unwrap_or(session.timeline().end().time),
            props.until.or(session.story().end()).and_then(|_| session.story().view()),
        )
    });
    let marks = lanes.first().map(|lane| few_marks(&lane.marks, horizon)).unwrap_or_default();
    // A story shows its steps, and beside its events the milestones.
    let marked: Vec<Time> = match &steps {
        Some(story) if props.lab.read(captions::are_shown_alone) => story.moments.clone(),
        _ => marks.iter().map(|mark| mark.1).collect(),
    };
    let seek = {
        let (track, lab, send) = (track.clone(), props.lab.clone(), props.send.clone());
        let until = props.until;
        move |event: &PointerEvent, reach: f64| {
            let Some(track) = track.cast::<Element>() else { return };
            let time = (share_of_width(event, &track) * horizon as f64) as u64;
            let reach = reach * horizon as f64 / f64::from(track.client_width().max(1));
            let near = marked.iter().min_by_key(|mark| mark.0.abs_diff(time));
            let near = near.filter(|mark| mark.0.abs_diff(time) < reach as u64);
            let time = near.copied().unwrap_or(Time(time));
            go_to(time, until, &lab, &send);
            // Only a click skips ahead: the timeline grows with the run, so a drag would never end.
            if reach > 0.0 && until.is_none() && lab.read(|it| can_skip_to(it, time)) {
                send.emit(UserAction::Do(Command::RunTo(time)));
            }
        }
    };
    let on_pointer = Callback::from({
        let track = track.clone();
        move |event: PointerEvent| {
            let (next, reach) = press.borrow().after(&event);
            press.replace(next);
            if let (Press::DownAt(_), Some(track)) = (next, track.cast::<Element>()) {
                // Fails only if the pointer is already gone.
                let _ = track.set_pointer_capture(event.pointer_id());
            }
            if let Some(reach) = reach {
                seek(&event, reach);
            }
        }
    });
    let all_lanes = lanes.iter().enumerate().map(|(index, lane)| draw_lane(index, lane, horizon));
    let all_marks = marks.iter().map(|(kind, time)| {
        draw_ring(classes!("timeline-mark", milestone_class(*kind)), *time, horizon)
    });
    let onkeydown = on_key(props, horizon);
    let clock = props.lab.read(|session| words::clock_of(session, now));
    let ms = |time: Time| (time.0 / 1_000).to_string();
    html! {
        <div class="timeline" role="slider" tabindex="0"
            aria-label={words::plain("page-timeline")} aria-valuemin="0"
            aria-valuemax={ms(end)} aria-valuenow={ms(now)}
            aria-valuetext={clock} {onkeydown} onpointerdown={on_pointer.clone()}
            onpointermove={on_pointer.clone()} onpointerup={on_pointer.clone()}
            onpointercancel={on_pointer}>
            <svg ref={track} aria-hidden="true" focusable="false">
                <line class="timeline-track" x1="0" x2="100%" y1={FIRST_LANE_Y.to_string()}
                    y2={FIRST_LANE_Y.to_string()} />
                <>{ for all_lanes }</>
                <line class="played" ref={props.playback_refs.played.clone()} x1="0" x2="0"
                    y1={FIRST_LANE_Y.to_string()} y2={FIRST_LANE_Y.to_string()} />
                <>{ for all_marks }</>
                <>{ for steps.iter().map(|story| draw_steps(story, horizon)) }</>
                <svg class="playhead" ref={props.playback_refs.playhead.clone()} y="0"
                    overflow="visible">
                    <circle cy={FIRST_LANE_Y.to_string()} r="7" />
                </svg>
            </svg>
        </div>
    }
}

/// Arrow keys move the playhead, Home and End jump to the start and to the latest moment.
fn on_key(props: &Props, horizon: u64) -> Callback<KeyboardEvent> {
    let (send, lab, until) = (props.send.clone(), props.lab.clone(), props.until);
    Callback::from(move |event: KeyboardEvent| {
        let now = lab.read(|session| session.timeline().moment().time.0) as f64;
        let step = horizon as f64 * ARROW_KEY_SHARE;
        let command = match event.key().as_str() {
            "ArrowRight" | "ArrowUp" => Command::SeekTime(Time((now + step) as u64)),
            "ArrowLeft" | "ArrowDown" => Command::SeekTime(Time((now - step).max(0.0) as u64)),
            "Home" => Command::Start,
            "End" => until.map_or(Command::End, Command::SeekTime),
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        match command {
            Command::SeekTime(time) => go_to(time, until, &lab, &send),
            command => send.emit(UserAction::Do(command)),
        }
    })
}

/// Goes to a time. In a story that may lie ahead of what was played, but in graded homework not
/// beyond an open question.
fn go_to(wanted: Time, until: Option<Time>, lab: &LabHandle, send: &Callback<UserAction>) {
    let Some(end) = until.or(lab.read(|session| session.story().end())) else {
        return send.emit(UserAction::Do(Command::SeekTime(wanted)));
    };
    let question = lab.telling().and_then(|telling| telling.open_question);
    let question = question.filter(|at| *at < wanted && course_place::is_graded());
    send.emit(UserAction::Do(Command::Pause));
    send.emit(UserAction::Do(Command::RunTo(question.unwrap_or(wanted).min(end))));
    if question.is_some() {
        send.emit(UserAction::Say(words::plain("page-story-answer-first")));
    }
}

/// Whether this time is still to come in a run that plays freely.
fn can_skip_to(session: &Session, time: Time) -> bool {
    session.story().end().is_none()
        && !session.timeline().is_step_by_step()
        && session.timeline().end().time < time
}

fn lane_y(lane: usize) -> u32 {
    FIRST_LANE_Y + LANE_SPACING * lane.min(LANES_MAX - 1) as u32
}

/// The line of a branch.
fn draw_lane(index: usize, lane: &BranchLane, horizon: u64) -> Html {
    let y = lane_y(index);
    let class = if index == 0 { "branch-lane current" } else { "branch-lane" };
    let line = html! {
        <line {class} x1={percent(lane.start, horizon)} x2={percent(lane.end, horizon)}
            y1={y.to_string()} y2={y.to_string()} />
    };
    let Some(from) = lane.from.map(lane_y) else { return line };
    let bend = format!("M-12 {from}C-3 {from} -9 {y} 1 {y}");
    html! {
        <>
            <svg x={percent(lane.start, horizon)} overflow="visible"><path {class} d={bend} /></svg>
            { line }
        </>
    }
}

/// A ring for each step of the story, filled when it was read.
fn draw_steps(story: &StoryView, horizon: u64) -> Html {
    let told = story.steps.len();
    let ring = |(place, time): (usize, &Time)| {
        let class = if place < told { "step-ring told" } else { "step-ring" };
        draw_ring(classes!(class), *time, horizon)
    };
    html! { <>{ for story.moments.iter().enumerate().map(ring) }</> }
}

fn draw_ring(class: Classes, time: Time, horizon: u64) -> Html {
    html! { <circle {class} cx={percent(time, horizon)} cy={FIRST_LANE_Y.to_string()} r="5" /> }
}

/// The milestones that get a mark: of those that are close together, the most important one.
fn few_marks(all: &[(MarkLevel, Time)], horizon: u64) -> Vec<(MarkLevel, Time)> {
    use MarkLevel::{Broken, Decision, Disturbance, Intervention, Leadership};
    let mut kept: Vec<(MarkLevel, Time)> = Vec::new();
    for level in [Broken, Intervention, Leadership, Decision, Disturbance] {
        let gap = horizon / if level == Intervention { INTERVENTIONS_MAX } else { MARKS_MAX };
        for &(kind, time) in all {
            let is_apart = |other: Time| other.0.abs_diff(time.0) > gap;
            if kind == level && kept.iter().all(|(_, other)| is_apart(*other)) {
                kept.push((kind, time));
            }
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crowded_timeline_has_few_marks_and_keeps_the_violation() {
        let mut all: Vec<_> = (0..1_000).map(|at| (MarkLevel::Decision, Time(at))).collect();
        all.push((MarkLevel::Broken, Time(501)));
        let kept = few_marks(&all, 1_000);
        assert!(kept.contains(&(MarkLevel::Broken, Time(501))));
        assert!((7..=MARKS_MAX as usize).contains(&kept.len()), "{kept:?}");
    }
}
