//! A button over the area of each data centre, for keys and screen readers. A pointer goes through
//! it, to what is drawn there.

use super::{HandlingProps, centre_card};
use crate::actions::user_actions::{Selection, UserAction};
use crate::diagram::geometry::Rect;
use crate::diagram::hit_test::centre_areas;
use crate::diagram::svg_element::fill_in;
use faultline_explain::data_centres;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of each data centre that is drawn, its button, and where that was put.
#[derive(Default)]
pub(super) struct CentreButtons(Vec<(usize, NodeRef, Rect)>);

impl CentreButtons {
    /// Puts the buttons over the areas. Returns whether there are other buttons now.
    pub(super) fn follow(&mut self, props: &HandlingProps) -> bool {
        let areas = props.stage.lab.with_painter(|painter| centre_areas(&painter.picture));
        let areas = areas.unwrap_or_default();
        if areas.iter().map(|it| it.0).ne(self.0.iter().map(|it| it.0)) {
            self.0 = areas.iter().map(|it| (it.0, NodeRef::default(), Rect::default())).collect();
            return true;
        }
        for ((_, button, before), (_, area)) in self.0.iter_mut().zip(areas) {
            let area = props.viewport().on_screen(area);
            if let Some(button) = button.cast::<HtmlElement>()
                && std::mem::replace(before, area) != area
            {
                let place = [area.left, area.top, area.size().x, area.size().y];
                button
                    .style()
                    .set_css_text(&fill_in("left:#px;top:#px;width:#px;height:#px", &place));
            }
        }
        false
    }

    pub(super) fn view(&self, props: &HandlingProps) -> Html {
        let stage = &props.stage;
        let button = |&(number, ref frame, _): &(usize, NodeRef, Rect)| {
            let all = stage.lab.read(data_centres::list);
            let label = centre_card::title(stage, all.iter().find(|it| it.number == number)?);
            let subject = Some(Selection::Centre(number));
            let onclick = stage.send.reform(move |_: MouseEvent| UserAction::Select(subject));
            Some(html! {
                <button type="button" class="centre-button" data-centre={number.to_string()}
                    ref={frame.clone()} aria-label={label} {onclick} />
            })
        };
        self.0.iter().filter_map(button).collect()
    }
}
