//! The button on each wall of a partition, which joins the two sides of that wall.

use super::strokes::describe_side;
use super::{HandlingProps, sides};
use crate::base::words;
use crate::diagram::geometry::{Point, distance_to_rect};
use crate::diagram::svg_element::move_html;
use crate::stage::tools;
use faultline_kernel::NodeId;
use faultline_picture::partition;
use faultline_scenario::Input;
use yew::prelude::*;

/// The buttons that are in sight.
#[derive(Default)]
pub(super) struct HealButtons(Vec<Button>);

struct Button {
    /// A node from each side of its wall.
    between: [NodeId; 2],
    frame: NodeRef,
    /// Where on the screen it was put.
    centre: Option<Point>,
}

impl HealButtons {
    /// Puts the buttons on the walls of the picture. Returns whether there are other buttons now.
    pub(super) fn follow(&mut self, props: &HandlingProps) -> bool {
        let (stage, viewport) = (&props.stage, props.viewport());
        let wanted = stage.lab.with_painter(|it| partition::heal_buttons(&it.picture).to_vec());
        let mut wanted = wanted.unwrap_or_default();
        // Removing one of several walls makes another partition.
        let allowed = &stage.allowed;
        let is_asked =
            allowed.asks_for(&["heal"]) || wanted.len() > 1 && allowed.asks_for(&["cut"]);
        let can_heal =
            stage.chrome.has_toolbar || is_asked || allowed.is_what_if && allowed.has("heal", None);
        wanted.retain(|button| {
            can_heal && distance_to_rect(button.space.centre(), viewport.in_sight()) <= 0.0
        });
        let walls = wanted.iter().map(|button| button.between);
        if walls.clone().ne(self.0.iter().map(|button| button.between)) {
            let button = |between| Button { between, frame: NodeRef::default(), centre: None };
            self.0 = walls.map(button).collect();
            return true;
        }
        for (button, wanted) in self.0.iter_mut().zip(wanted) {
            let centre = viewport.on_screen(wanted.space).centre();
            if let Some(frame) = button.frame.cast()
                && button.centre.replace(centre) != Some(centre)
            {
                move_html(&frame, centre);
            }
        }
        false
    }

    pub(super) fn view(&self, props: &HandlingProps) -> Html {
        let stage = &props.stage;
        let sides = stage.lab.with_painter(|painter| sides::drawn(painter)).unwrap_or_default();
        let is_awaited = stage.lab.read(faultline_session::moves::gestures).contains(&Input::Heal);
        let class = if is_awaited { "heal-here invited" } else { "heal-here" };
        let button = |button: &Button| {
            let (lab, between) = (stage.lab.clone(), button.between);
            let label = if self.0.len() > 1 {
                let [one, other] = between.map(|node| {
                    let side = sides.iter().find(|side| side.contains(&node));
                    describe_side(side.unwrap_or(&vec![node]), &lab.names())
                });
                words::say("page-heal-between", &[("one", one.into()), ("other", other.into())])
            } else {
                words::plain("page-heal-here")
            };
            let onclick = stage.send.reform(move |event: MouseEvent| {
                tools::focus_nodes(&event);
                sides::action(&lab, sides::join(&lab, between))
            });
            html! {
                <div class={class} ref={button.frame.clone()}>
                    <button type="button" aria-label={label} {onclick}>
                        { words::plain("page-tool-heal") }
                    </button>
                </div>
            }
        };
        self.0.iter().map(button).collect()
    }
}
