//! What a finding of a checker shows: a cycle of transactions, a part of a log, or the operations
//! on a register. It stands below the finding's sentence, and each operation in it leads to its
//! moment of the run.
//!
//! The drawing is the chunk `evidence_figure`, which few readers ever need.

mod figure;

use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::mount_page;
use faultline_foreign::{Evidence, TimeScale};
use std::sync::Once;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What the figure is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) evidence: Evidence,
    /// How the times of its calls are written.
    #[prop_or_default]
    pub(crate) time_scale: TimeScale,
    /// Whether it is unfolded at first.
    pub(crate) is_open: bool,
    /// Goes to the end of a call, given its place among the calls of the evidence.
    pub(crate) visit: Callback<usize>,
}

/// The function of the chunk.
pub(crate) struct EvidenceChunk {
    view: fn(&Props) -> Html,
}

static FIGURE: EvidenceChunk = EvidenceChunk {
    view: |props| {
        static TEXTS: Once = Once::new();
        TEXTS.call_once(|| {
            words::add(include_str!(concat!(env!("OUT_DIR"), "/evidence.txt")));
            // Without them it is a plain list, which still says everything.
            let _ = mount_page::add_styles(include_str!("evidence.css"));
        });
        figure::view(props)
    },
};

chunk!(evidence_figure, crate::views::evidence::FIGURE, crate::views::evidence::EvidenceChunk);

/// The figure, once its chunk has arrived. If it never does, the finding's sentence stands alone.
#[component]
pub(crate) fn EvidenceFigure(props: &Props) -> Html {
    let redraw = use_force_update();
    use_effect_with((), move |()| {
        spawn_local(async move {
            if evidence_figure::loaded().is_none() && evidence_figure::load().await {
                redraw.force_update();
            }
        });
    });
    let figure = evidence_figure::loaded().map(|chunk| (chunk.view)(props));
    html! { <div>{ for figure }</div> }
}
