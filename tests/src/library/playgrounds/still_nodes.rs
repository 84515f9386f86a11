//! Nothing moves unless the reader moves it.

use super::check_each;
use crate::library::pictures::{STAGES, go_to, outlines};
use crate::support::iterations::in_turn;
use crate::support::random_commands::{apply, open};
use faultline_explain::playground;
use faultline_kernel::{NodeId, Span};
use faultline_picture::{Picture, Point, partition};
use faultline_scenario::{Input, Scenario};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe, saved};

/// A reader who watches the nodes.
struct Watcher {
    session: Session,
    display: DisplayState,
    picture: Picture,
    problems: Vec<String>,
}

impl Watcher {
    fn nodes(&self) -> Vec<NodeId> {
        outlines(&self.picture).iter().map(|(node, ..)| *node).collect()
    }

    /// Looks at the picture right after an input, and as its effects unfold.
    fn watch(&mut self, cause: &str, input: Input) {
        apply(&mut self.session, Command::Intervene(input));
        for wait_ms in [0, 30, 700] {
            let until = self.session.timeline().moment().time + Span::millis(wait_ms);
            go_to(&mut self.session, until);
            playground::point_at_narration(&self.session, &mut self.display);
            let (size, members, before) =
                (self.picture.size, self.nodes(), outlines(&self.picture));
            self.picture = describe::picture_with(&self.session, &self.display, Figures::ALL, size);
            let place = format!("{wait_ms} ms after {cause}, {} wide", size.x);
            let mut pairs = before.into_iter().zip(outlines(&self.picture));
            // Nodes make space for one that joins.
            if let Some(((node, from, _), (_, to, _))) = pairs.find(|(old, new)| old.1 != new.1)
                && members == self.nodes()
            {
                self.problems.push(format!("{place}: {node} moves from {from:?} to {to:?}"));
            }
            let flaws = wall_flaws(&self.picture);
            self.problems.extend(flaws.iter().map(|flaw| format!("{place}: {flaw}")));
        }
    }

    fn press_all(&mut self) {
        for button in
            playground::narration_of(&self.session, None).expect("it is a playground").buttons
        {
            self.watch(button.id, button.input);
        }
    }

    fn draw_partition(&mut self, side_of: impl Fn(usize) -> usize) {
        let mut sides = vec![Vec::new(); 3];
        self.nodes().into_iter().for_each(|node| sides[side_of(node.index())].push(node));
        sides.retain(|side| !side.is_empty());
        let count = sides.len();
        self.watch("a partition", Input::cut(&partition::in_place(&self.picture, sides)));
        if self.picture.sides.len() < count {
            self.problems.push(format!("{count} sides are not drawn"));
        }
    }
}

/// Nodes that are not in the area of their side alone, and sides that no button heals.
pub(in crate::library) fn wall_flaws(picture: &Picture) -> Vec<String> {
    let sides = Vec::from_iter(picture.sides.iter().map(|(nodes, _)| nodes.clone()));
    let mut flaws = Vec::new();
    for (side, area) in sides.iter().zip(partition::areas(picture, &sides)) {
        for (node, outline, _) in outlines(picture) {
            if partition::contains(&area, outline.centre()) != side.contains(&node) {
                flaws.push(format!("{node} is on the wrong side"));
            }
        }
        let mut healed = partition::heal_buttons(picture).iter().flat_map(|button| button.between);
        if !healed.any(|node| side.contains(&node)) {
            flaws.push(format!("no button heals the side of {}", side[0]));
        }
    }
    flaws
}

fn problems_on(start: &Scenario, stage: Point) -> Vec<String> {
    let session = open(start);
    let mut display = DisplayState::default();
    playground::point_at_narration(&session, &mut display);
    let mut reader = Watcher {
        picture: describe::picture_with(&session, &display, Figures::ALL, stage),
        session,
        display,
        problems: Vec::new(),
    };
    let nodes = reader.nodes();
    reader.press_all();
    reader.draw_partition(|index| usize::from(index > 0));
    reader.press_all();
    reader.draw_partition(|index| index % 2);
    reader.draw_partition(|index| (index * 3 / nodes.len()).min(2));
    reader.watch("healing", Input::Heal);
    reader.watch("a cut", Input::CutLink { from: nodes[0], to: nodes[1], both: true });
    // The leader is among these.
    for &node in nodes.iter().take(5) {
        reader.watch("a crash", Input::Crash { node });
        reader.watch("a restart", Input::Restart { node });
    }
    reader.press_all();
    reader.problems
}

#[test]
fn no_fault_repair_or_request_moves_a_node() {
    check_each(|start| {
        let stages = in_turn(&STAGES, start.protocol.len()).iter();
        stages.flat_map(|stage| problems_on(start, *stage)).collect()
    });
}

#[test]
#[cfg(not(feature = "selection"))]
fn no_node_makes_way_for_the_headings_of_a_view_that_counts_only_in_a_partition() {
    for (protocol, view) in [("raft", "logs"), ("antientropy", "sites"), ("broadcast", "tree")] {
        let start =
            faultline_scenario::library_scenario(protocol, super::SCENE).expect("it is there");
        let mut session = open(&start);
        session.set_view(view);
        assert_eq!(
            problems_on(&saved::scenario(session.timeline()), STAGES[0]),
            [""; 0],
            "{protocol}"
        );
    }
}
