//! The form *Film*: a GIF for slides.

use super::film_preview::FilmPreview;
use super::pane::{Outcome, Task, actions, checkbox, folded, radios, select, setting};
use super::run::{Run, RunProps};
use super::subject::ShareAs;
use crate::base::words;
use crate::dialog::documents::{self, FilmOrder};
use crate::dialog::picture_export;
use faultline_lab::film::{Film, FilmPart, RUN_MS};
use std::rc::Rc;
use yew::prelude::*;

/// The sizes on offer, in pixels.
const SIZES: [[u16; 2]; 2] = [[1_280, 720], [1_920, 1_080]];

#[component]
pub(super) fn FilmForm(props: &RunProps) -> Html {
    let (chosen, size, repeats) = (use_state(|| 0), use_state(|| 0), use_state(|| false));
    let (percent, outcome) = (use_state_eq(|| None::<usize>), use_state(|| Ok(String::new())));
    let saving = use_mut_ref(|| None::<Task>);
    use_effect_with((), {
        let saving = Rc::clone(&saving);
        move |()| move || drop(saving.take())
    });
    if props.form.open != ShareAs::Film {
        return Html::default();
    }
    let (parts, names): (Vec<_>, Vec<_>) = parts(&props.run).unzip();
    let (part, is_saving) = (parts[*chosen], percent.is_some());
    let onclick = {
        let (run, size, repeats) = (Rc::clone(&props.run), SIZES[*size], *repeats);
        let (progress, report) = (setting(&percent), setting(&outcome));
        move |_: MouseEvent| {
            progress.emit((!is_saving).then_some(0));
            report.emit(Ok(String::new()));
            let (title, on_progress) = (run.file_title(), progress.reform(Some));
            let work = save(Rc::clone(&run), part, FilmOrder { title, size, repeats, on_progress });
            let (progress, report) = (progress.clone(), report.clone());
            let work = async move {
                report.emit(work.await);
                progress.emit(None);
            };
            saving.replace((!is_saving).then(|| Task::spawn(Box::pin(work))));
        }
    };
    let buttons = html! {
        <>
            <progress aria-label={words::plain("page-share-as-film")} max="100" hidden={!is_saving}
                value={percent.unwrap_or_default().to_string()} />
            <button type="button" class="primary-button" {onclick}>
                { words::plain(if is_saving { "page-film-cancel" } else { "page-film-make" }) }
            </button>
        </>
    };
    html! {
        <>
            { radios("page-film-part", &names, *chosen, &setting(&chosen)) }
            { props.part_note() }
            <FilmPreview run={Rc::clone(&props.run)} {part} waits={is_saving}>
                { folded(view_options(props, &size, &repeats)) }
            </FilmPreview>
            { actions(&outcome, props.edit_button(), buttons) }
        </>
    }
}

fn view_options(
    props: &RunProps,
    size: &UseStateHandle<usize>,
    repeats: &UseStateHandle<bool>,
) -> Html {
    let sizes = SIZES.map(|[width, height]| format!("{width} × {height}"));
    let send = props.form.send.clone();
    html! {
        <>
            { select("page-film-size", &sizes, size) }
            { checkbox("page-film-repeats", repeats) }
            if let Some(lab) = props.run.lab().cloned() {
                <button type="button"
                    onclick={move |_: MouseEvent| picture_export::save_film(&lab, send.clone())}>
                    { words::plain("page-share-film") }
                </button>
            }
        </>
    }
}

/// What a film of this run can show, each with its name.
fn parts(run: &Run) -> impl Iterator<Item = (FilmPart, String)> + use<> {
    let from_here = if run.story_goes_on() {
        words::plain("page-film-step")
    } else {
        words::say("page-film-seconds-of-run", &[("seconds", (RUN_MS / 1_000).into())])
    };
    let whole = run.has_steps().then(|| (FilmPart::WholeStory, words::plain("page-film-whole")));
    whole.into_iter().chain([(FilmPart::FromHere, from_here)])
}

/// The film before its first frame, for the preview and for the file.
pub(super) async fn begin(run: &Run, part: FilmPart) -> Result<Film, String> {
    let is_whole = part == FilmPart::WholeStory;
    let scenario = if is_whole { run.story().await? } else { Rc::clone(&run.here) };
    let begin_film = documents::load().await?.begin_film;
    begin_film(&scenario, part, picture_export::theme()).map_err(|error| error.to_string())
}

async fn save(run: Rc<Run>, part: FilmPart, order: FilmOrder) -> Outcome {
    let film = begin(&run, part).await?;
    (documents::load().await?.save_film)(film, order).await
}
