//! The column of a tour: its chapters, the caption or the recap, and the buttons.

use super::caption::Caption;
use super::contents::{Tour, reach, starts_over};
use super::record::{self, Record};
use super::{Props, moves, share};
use crate::actions::course_place::offers_solver;
use crate::actions::tour_place::TourPlace;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::lab::{Command, Tempo};
use crate::base::words;
use crate::browser::page_url;
use crate::glossary::marked;
use crate::state::lab_handle::opened_runs;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::open_playground;
use yew::prelude::*;

/// At this speed, the way to the next caption takes one frame.
const WITHOUT_MOTION: Tempo = Tempo::Fixed(100.0);

#[component]
pub(super) fn Column(props: &Props) -> Html {
    let Props { place, lab, send, .. } = props.clone();
    let (tour, caption) = (Tour::of(place), lab.read(Caption::of));
    // The stage is rendered after this, and has to know.
    lab.show_only_captions(true);
    use_effect_with((), {
        let lab = lab.clone();
        move |()| move || lab.show_only_captions(false)
    });
    use_effect_with(opened_runs(), {
        let lab = lab.clone();
        move |_| {
            if page_url::view_options().reduced_motion {
                // Any speed is allowed.
                let _ = lab.apply(Command::Tempo(WITHOUT_MOTION));
            }
        }
    });
    let at = caption.as_ref().map(|it| (it.step(), it.ends_script(), it.has_skipped_question()));
    use_effect_with((opened_runs(), at), {
        let send = send.clone();
        move |_| {
            let Some((step, ends_script, has_skipped_question)) = at else { return };
            record::keep(TourPlace { step, ..place }, ends_script);
            if has_skipped_question {
                // That asks it, and the run waits.
                send.emit(UserAction::Do(Command::Play));
            }
        }
    });
    let Some(caption) = caption else { return Html::default() };
    let is_recap = place.script == tour.recap();
    let ends_frame = caption.ends_script() && place.script + 1 == reach(place).end;
    let (content, main_button) = match (is_recap, ends_frame) {
        (true, _) => (view_recap(props), Html::default()),
        (false, true) => (caption.view(place, &send), view_again_button(props)),
        (false, false) => (caption.view(place, &send), caption.view_main_button(place, &send)),
    };
    html! { <>
        <section class={classes!("story", "tour", is_recap.then_some("recap"))}
            aria-label={tour.title()}>
            <h2>{ tour.title() }</h2>
            { view_chapters(props, tour) }
            <div class="tour-card">{ content }</div>
            <div class="story-controls">
                { view_back_button(props, &caption, is_recap) }{ main_button }
            </div>
            if props.shares {
                { share::view(place, &send) }
            }
        </section>
        if place.step == 0 && starts_over(place) {
            <div key={place.script} class="tour-curtain" aria-hidden="true">
                { words::plain("page-tour-new-run") }
            </div>
        }
    </> }
}

fn view_chapters(Props { place, send, .. }: &Props, tour: Tour) -> Html {
    let (record, current) = (Record::of(tour), tour.chapter_of(place.script));
    let chapters = tour.chapters().into_iter().enumerate();
    let shown = chapters.filter(|(index, _)| *index == current || !place.is_one_chapter);
    let items = shown.map(|(index, (title, scripts))| {
        let request = moves::request(TourPlace { script: scripts.start, step: 0, ..*place });
        let is_read = record.has_read(index) && index != current;
        html! {
            <li>
                <button type="button" aria-current={(index == current).then_some("true")}
                    onclick={send.reform(move |_| UserAction::Request(request.clone()))}>
                    <span class="tour-number" aria-hidden="true">
                        if is_read { { icon(Icon::Check) } } else { { index + 1 } }
                    </span>
                    <span class="tour-chapter">{ words::translated(&title) }</span>
                    if is_read {
                        <span class="visually-hidden">{ words::plain("page-tour-read") }</span>
                    }
                </button>
            </li>
        }
    });
    let name = words::plain("page-tour-chapters");
    html! { <ol class="tour-chapters" aria-label={name}>{ for items }</ol> }
}

/// The lines of the recap's caption, and the three ways on.
fn view_recap(Props { place, lab, send, .. }: &Props) -> Html {
    let story = lab.story();
    let lines = story
        .iter()
        .flat_map(|story| &story.steps)
        .flat_map(|it| it.text.split_inclusive(['.', '。']));
    let playground = open_playground(place.protocol);
    let ask = offers_solver().then(|| UserAction::Ask(Some(String::new())));
    let way = |class: &'static str, word: &str, action: UserAction| {
        let onclick = send.reform(move |_: MouseEvent| action.clone());
        html! { <button type="button" {class} {onclick}>{ words::plain(word) }</button> }
    };
    html! {
        <>
            <div class="current" aria-current="step">
                <ul>{ for lines.map(|line| html! { <li>{ marked(line.trim()) }</li> }) }</ul>
            </div>
            <div class="tour-ways">
                { way("primary-button story-continue", "page-tour-playground", playground) }
                { way("", "page-tour-stories", UserAction::ShowDialog(Some(Dialog::Library))) }
                <>{ for ask.map(|ask| way("", "page-tour-ask", ask)) }</>
            </div>
        </>
    }
}

fn view_back_button(Props { place, send, .. }: &Props, caption: &Caption, is_recap: bool) -> Html {
    let is_at_start = caption.begins_script() && place.script == reach(*place).start && !is_recap;
    let action = if is_at_start { UserAction::Redraw } else { UserAction::TurnPage(false) };
    html! {
        <button type="button" class="story-back" aria-disabled={is_at_start.then_some("true")}
            onclick={send.reform(move |_| action.clone())}>
            { icon(Icon::Chevron) }{ words::plain("page-story-back") }
        </button>
    }
}

/// A chapter in a frame ends with this.
fn view_again_button(Props { place, send, .. }: &Props) -> Html {
    let request = moves::request(TourPlace { script: reach(*place).start, step: 0, ..*place });
    html! {
        <button type="button" class="story-continue"
            onclick={send.reform(move |_| UserAction::Request(request.clone()))}>
            { words::plain("page-start") }
        </button>
    }
}
