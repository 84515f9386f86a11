//! At a step, a label is nearer to its own arrow than to any that says something else.

use super::pictures::{STAGES, go_to};
use super::tours::{self, scripts, tours};
use crate::parallel::for_each_on_all_cores;
use crate::support::library_scenarios::scenarios;
use crate::support::random_commands::open;
use crate::support::reading::at_step;
use faultline_kernel::NodeId;
use faultline_picture::{Colour, Mark, Paint, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::{Scenario, script};
use faultline_session::describe;

/// A label that is further from an arrow cannot be taken for its words.
const REACH: f32 = 120.0;

type Way = (NodeId, NodeId);

struct Arrow<'a> {
    way: Way,
    colour: Colour,
    is_in_flight: bool,
    points: &'a [Point],
}

struct Label<'a> {
    way: Way,
    text: &'a str,
    pill: Rect,
    is_chip: bool,
}

fn way_of(mark: &Mark) -> Option<Way> {
    match mark.subject {
        Subject::Link(from, to) => Some((from, to)),
        Subject::Message(name) => Some((name.from, name.to)),
        _ => None,
    }
}

/// A line that is followed by its head, or by the disc of its cross.
fn arrow(mark: &Mark) -> Option<Arrow<'_>> {
    let is_in_flight = matches!(mark.subject, Subject::Message(_));
    mark.shapes.windows(2).find_map(|pair| match pair {
        [
            Shape::Path(points, Paint { stroke: Some((colour, 1.1..)), .. }),
            Shape::Path(_, Paint { fill: Some(_), .. }) | Shape::Box(..),
        ] => Some(Arrow { way: way_of(mark)?, colour: *colour, is_in_flight, points }),
        _ => None,
    })
}

/// The track of an explained message leads on to its receiver, in the same colour.
fn track(mark: &Mark) -> Option<Arrow<'_>> {
    let (arrow, Shape::Path(points, paint)) = (arrow(mark)?, &mark.shapes[0]) else { return None };
    paint.stroke.is_some_and(|it| it.0 == arrow.colour).then_some(Arrow { points, ..arrow })
}

/// On a timeline, only the dashed rest of an arrow has the head. This is the part before it.
fn travelled<'a>(picture: &'a Picture, rest: &Arrow<'a>) -> Option<Arrow<'a>> {
    let marks = picture.marks.iter().filter(|mark| way_of(mark) == Some(rest.way));
    marks.flat_map(|mark| &mark.shapes).find_map(|shape| match shape {
        Shape::Path(points, _) if points.last() == rest.points.first() => {
            Some(Arrow { points, ..*rest })
        }
        _ => None,
    })
}

fn label(mark: &Mark) -> Option<Label<'_>> {
    let is_joined = matches!(mark.shapes.first()?, Shape::Path(..));
    // A chip that is lost ends with the line that strikes it out.
    let is_struck =
        matches!(mark.shapes[..], [Shape::Box(..), .., Shape::Text(..), Shape::Path(..)]);
    match &mark.shapes[usize::from(is_joined)..mark.shapes.len() - usize::from(is_struck)] {
        [Shape::Box(pill, radius, _), .., Shape::Text(_, text, ..)] => Some(Label {
            way: way_of(mark)?,
            text,
            pill: *pill,
            is_chip: 3.0 * radius < pill.size().y,
        }),
        _ => None,
    }
}

/// How near an arrow comes to the middle line of a pill.
fn distance(pill: Rect, arrow: &Arrow<'_>) -> f32 {
    let axis = pill.grown(-pill.size().y / 2.0);
    let points = arrow.points.windows(2).flat_map(|piece| {
        (0..=500_u16).map(|part| piece[0].towards(piece[1], f32::from(part) / 500.0))
    });
    points.map(|point| (axis.nearest_to(point) - point).length()).fold(f32::MAX, f32::min)
}

/// For each label of an arrow, what is wrong with its place.
fn verdicts(picture: &Picture) -> Vec<Option<String>> {
    let arrows = Vec::from_iter(picture.marks.iter().filter_map(arrow));
    let beginnings = Vec::from_iter(arrows.iter().filter_map(|rest| travelled(picture, rest)));
    let tracks = Vec::from_iter(picture.marks.iter().filter_map(track));
    let labels = Vec::from_iter(picture.marks.iter().filter_map(label));
    let verdict = |label: &Label<'_>| {
        let own = || {
            arrows.iter().chain(&beginnings).chain(&tracks).filter(|arrow| arrow.way == label.way)
        };
        let to_own = own().map(|arrow| distance(label.pill, arrow)).reduce(f32::min)?;
        // Equal messages share a label, and a relation without words is only the background.
        let differs = |other: &&Arrow<'_>| {
            let is_its = |it: &&Label<'_>| {
                let is_lost = other.colour == Colour::Warning;
                it.way == other.way && (is_lost || !it.text.starts_with("lost"))
            };
            let its_labels = || labels.iter().filter(is_its);
            let has_other_colour = own().all(|arrow| arrow.colour != other.colour);
            let mut of_same_sort = its_labels().filter(|it| it.is_chip == label.is_chip).peekable();
            match (of_same_sort.peek(), its_labels().next()) {
                (Some(_), _) => of_same_sort.all(|it| it.text != label.text),
                // Only one copy of a broadcast has the name, and a chip may have had no space.
                (None, Some(its)) => {
                    let is_part = label.text.contains(its.text) || its.text.contains(label.text);
                    other.way.0 != label.way.0 || (has_other_colour && !is_part)
                }
                (None, None) => other.is_in_flight && has_other_colour,
            }
        };
        let mut others = arrows.iter().filter(|other| other.way != label.way).filter(differs);
        // Of two arrows under a label, the one through its centre is the nearer.
        let centre = Rect::around(label.pill.centre(), Point::default());
        let is_centred = own().any(|arrow| distance(centre, arrow) < 1.0);
        let part = if is_centred { centre } else { label.pill };
        let nearer = others.find(|other| distance(part, other) < REACH.min(to_own + 0.5));
        Some(nearer.map(|other| {
            let (text, (from, to)) = (label.text, other.way);
            format!("“{text}” is at the arrow from {from} to {to}")
        }))
    };
    labels.iter().filter_map(verdict).collect()
}

/// How many labels these stories have on these stages, and those that are misplaced.
fn survey(stories: &[(String, Scenario)], stages: &[Point]) -> (usize, Vec<String>) {
    let all = for_each_on_all_cores(stories, |(id, scenario)| {
        let (mut session, mut all) = (open(scenario), Vec::new());
        session.tell_story();
        for (number, step) in (1..).zip(&scenario.steps) {
            go_to(&mut session, step.at_us);
            let pictures = stages.iter().map(|size| describe::picture(&session, *size));
            for picture in pictures.filter(|picture| !picture.has_lanes) {
                let placed = |flaw| format!("{id}, step {number}, {} wide: {flaw}", picture.size.x);
                all.extend(verdicts(&picture).into_iter().map(|flaw| flaw.map(placed)));
            }
        }
        all
    });
    let all = all.concat();
    (all.len(), all.into_iter().flatten().collect())
}

#[test]
fn in_a_tour_every_label_is_nearest_to_its_own_arrow() {
    let all = Vec::from_iter(
        tours().iter().flat_map(|tour| scripts(tour)).map(|it| (it.title.clone(), it)),
    );
    let (count, flaws) = survey(&all, &[&STAGES[..], &[tours::STAGE]].concat());
    assert!(count > 17 * (tours().len() - 1) && flaws.is_empty(), "of {count} labels: {flaws:#?}");
}

#[test]
fn in_the_panels_of_a_script_every_label_is_nearest_to_its_own_arrow() {
    let fan =
        "paxos proposers P Q, acceptors A B C\nP proposes red\n  Accept only to A\n> A has it.";
    let all = script::examples().iter().copied().chain([("fan", fan)]);
    let all =
        all.map(|(name, text)| (name.to_owned(), script::play(text).into_scenario().unwrap()));
    let (count, flaws) = survey(&Vec::from_iter(all), &[Point::new(560.0, 400.0)]);
    assert!(count > 200 && flaws.is_empty(), "of {count} labels: {flaws:#?}");
}

#[test]
fn on_a_laptop_every_label_of_a_story_is_nearest_to_its_own_arrow() {
    let (count, flaws) = survey(&scenarios(), &STAGES[..1]);
    assert!(count > 1_000 && flaws.is_empty(), "of {count} labels: {flaws:#?}");
}

#[test]
fn each_message_that_a_task_offers_has_a_label_at_its_own_arrow() {
    let text = "paxos proposers P, acceptors A B C\npropose foo at P\nAccept is late\n\
        > P asks.\npoint at P\ntask Keep foo from being chosen.\n\
        goal foo is not chosen for 100ms\nusing lost messages, crashes\nwithin 150ms\n\
        solution crash A B";
    let scenario = script::play(text).into_scenario().unwrap();
    let session = at_step(&scenario, scenario.steps.len() - 1);
    for size in STAGES {
        let picture = describe::picture(&session, size);
        let messages =
            || picture.marks.iter().filter(|it| matches!(it.subject, Subject::Message(_)));
        assert_eq!(
            messages().filter_map(label).filter(|it| !it.is_chip).count(),
            3,
            "{} wide",
            size.x
        );
        for Label { way, pill, .. } in messages().filter_map(label) {
            let own_track = messages().filter_map(track).filter(|it| it.way == way);
            let arrows = messages().filter_map(arrow).chain(own_track);
            let nearest = arrows.min_by(|a, b| distance(pill, a).total_cmp(&distance(pill, b)));
            assert_eq!(nearest.map(|it| it.way), Some(way), "{} wide", size.x);
        }
    }
}

/// A label that a step needs is drawn even if there is no space beside its arrow.
#[test]
fn on_small_stages_at_most_one_label_in_25_is_nearer_to_another_arrow() {
    let (count, flaws) = survey(&scenarios(), &STAGES[1..]);
    assert!(count > 1_000 && 25 * flaws.len() <= count, "of {count} labels: {flaws:#?}");
}
