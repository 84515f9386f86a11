//! “How fast does gossip spread?” The answer follows the reader's numbers as they are typed.

use super::slices::Slices;
use super::spread_form::Form;
use super::{parts, spread_chart};
use crate::answer::{AnswerCard, PaneProps, play_button};
use crate::base::words;
use crate::dialog::save_chart::SaveChart;
use faultline_ask::spread::{Finding, Inquiry};
use yew::prelude::*;

pub(super) struct SpreadPane {
    form: Form,
    /// The runs for the form's numbers, or what is wrong with them.
    inquiry: Result<Inquiry, String>,
    /// It stays until the next one is drawn, so that the pane does not jump with each key.
    finding: Option<Finding>,
    slices: Slices,
}

pub(super) enum Msg {
    Edit(Form),
    Continue,
}

impl Component for SpreadPane {
    type Message = Msg;
    type Properties = PaneProps;

    fn create(ctx: &Context<Self>) -> Self {
        Self::start(ctx, Form::from_detail(&ctx.props().detail), None)
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Edit(form) => {
                *self = Self::start(ctx, form, self.finding.take());
                if let Some(detail) = self.form.detail() {
                    ctx.props().on_detail.emit(detail);
                }
                true
            }
            Msg::Continue => {
                let Ok(inquiry) = &mut self.inquiry else { return false };
                let is_due = self.slices.work(ctx, Msg::Continue, || inquiry.work());
                if is_due {
                    self.finding = Some(inquiry.finding());
                }
                is_due
            }
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &PaneProps) -> bool {
        let detail = &ctx.props().detail;
        if *detail != before.detail && Some(detail) != self.form.detail().as_ref() {
            *self = <Self as Component>::create(ctx);
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let finding = self.finding.as_ref().filter(|_| self.inquiry.is_ok());
        html! {
            <div class="search">
                <h2>{ words::plain("page-spread-title") }</h2>
                { self.form.view(&ctx.link().callback(Msg::Edit)) }
                <p class="search-error" role="alert" hidden={self.inquiry.is_ok()}>
                    { self.inquiry.as_ref().err().cloned().unwrap_or_default() }
                </p>
                if let Some(finding) = finding {
                    { spread_chart::view(finding) }
                    { self.view_answer(ctx, finding) }
                    { view_formula(finding) }
                    <SaveChart title={words::plain("page-spread-title")} />
                }
            </div>
        }
    }
}

impl SpreadPane {
    fn start(ctx: &Context<Self>, form: Form, finding: Option<Finding>) -> Self {
        let start = |gossip| Inquiry::start(gossip).map_err(|error| error.to_string());
        let (inquiry, mut slices) = (form.gossip().and_then(start), Slices::default());
        slices.schedule(ctx, Msg::Continue);
        Self { form, inquiry, finding, slices }
    }

    fn view_answer(&self, ctx: &Context<Self>, finding: &Finding) -> Html {
        let play = finding.run.as_ref().map(|run| parts::opens(run, &ctx.props().play));
        html! {
            <AnswerCard headline={finding.sentence.clone()} note={finding.assumptions.clone()}
                buttons={play.map(play_button).unwrap_or_default()}
                is_busy={self.slices.is_running()}>
                <p>{ finding.details.join(" ") }</p>
            </AnswerCard>
        }
    }
}

fn view_formula(finding: &Finding) -> Html {
    let part = |(index, part): (usize, &str)| {
        if index % 2 == 1 {
            html! { <sup>{ part }</sup> }
        } else {
            Html::from(part)
        }
    };
    html! {
        <section>
            <h3>{ words::plain("page-spread-formula") }</h3>
            <p class="spread-formula" translate="no">
                { for finding.formula.split('^').enumerate().map(part) }
            </p>
            <p class="search-note">{ finding.formula_notes.join(" ") }</p>
        </section>
    }
}
