//! The forms for what applies to the whole story: the names and places of nodes, and the view.

use super::fields::{choice, line, millis, several, text_button};
use super::{Msg, StoryEditor, edit, listed_nodes};
use crate::base::lab::{NodeId, Session};
use crate::base::words;
use faultline_lab::OpenView;
use faultline_lab::authoring::{Presentation, premise_choices};
use yew::prelude::*;

/// A name as it is being typed, which the node may not be able to have.
pub(super) struct TypedName {
    pub(super) node: NodeId,
    pub(super) text: String,
    pub(super) is_refused: bool,
}

impl StoryEditor {
    pub(super) fn view_nodes(&self, ctx: &Context<Self>) -> Html {
        let Presentation { names, places, .. } = &self.presentation;
        let name = |(_, node): &(String, NodeId)| {
            let node = *node;
            let typed = self.typed_name.as_ref().filter(|typed| typed.node == node);
            let text = typed.map(|typed| &typed.text).or(names.get(node.index()))?;
            let label = words::say("page-write-name", &[("node", node.to_string().into())]);
            let set = ctx.link().callback(move |text| Msg::Name(node, text));
            Some(html! {
                <div class="name-field">
                    { line(label, text, Presentation::NAME_CHARS_MAX, &set) }
                    if typed.is_some_and(|typed| typed.is_refused) {
                        <p class="refused" role="alert">
                            { words::plain("page-write-name-refused") }
                        </p>
                    }
                </div>
            })
        };
        let listed = listed_nodes(ctx.props());
        let put_back = Self::set(ctx, |it, _: MouseEvent| it.places.fill(None));
        html! {
            <details>
                <summary>{ words::plain("page-write-nodes") }</summary>
                <p class="secondary-text">{ words::plain("page-write-places") }</p>
                if places.iter().any(Option::is_some) {
                    { text_button("page-write-put-back", put_back) }
                }
                <>{ for listed.iter().filter_map(name) }</>
                if listed.len() < names.len() {
                    <p class="secondary-text">{ words::plain("page-write-more-nodes") }</p>
                }
            </details>
        }
    }

    pub(super) fn view_picture(&self, ctx: &Context<Self>) -> Html {
        let (lab, shown) = (&ctx.props().lab, &self.presentation);
        let views = lab.read(Session::focuses).into_iter();
        let views: Vec<_> = views.map(|(id, name)| (name, id.to_owned())).collect();
        let lower_views = vec![
            (words::plain("page-write-no-lower-view"), None),
            (words::plain("page-space-time"), Some(OpenView::SpaceTime)),
            (words::plain("page-logs"), Some(OpenView::Logs)),
        ];
        let setting = |(id, label): (&str, Option<String>)| {
            let general = || words::plain(&["page-write-premise-", id].concat());
            (label.unwrap_or_else(general), id.to_owned())
        };
        let settings = lab.read(premise_choices).into_iter().map(setting).collect();
        let first = self.draft.steps.first().map(|step| step.at_us);
        html! {
            <details>
                <summary>{ words::plain("page-write-picture") }</summary>
                if views.len() > 1 {
                    { choice("page-write-view", views, &shown.view,
                        &Self::set(ctx, |it, view| it.view = view)) }
                }
                { choice("page-write-lower-view", lower_views, &shown.lower_view,
                    &Self::set(ctx, |it, view| it.lower_view = view)) }
                { millis("page-write-open", self.draft.open_us, first,
                    &edit(ctx, |draft, time| draft.open_us = time)) }
                { several("page-write-subject", listed_nodes(ctx.props()),
                    (&shown.subject, Presentation::SUBJECT_MAX),
                    &Self::set(ctx, |it, nodes| it.subject = nodes)) }
                { several("page-write-premise", settings,
                    (&shown.premise, Presentation::PREMISE_MAX),
                    &Self::set(ctx, |it, ids| it.premise = ids)) }
            </details>
        }
    }

    fn set<T: 'static>(ctx: &Context<Self>, set: fn(&mut Presentation, T)) -> Callback<T> {
        let lab = ctx.props().lab.clone();
        ctx.link().callback(move |value| {
            let mut presentation = lab.read(Presentation::of);
            set(&mut presentation, value);
            Msg::Present(presentation)
        })
    }
}
