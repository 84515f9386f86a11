//! The reader's choice of a language.

use crate::base::words;
use crate::browser::browser_storage::{StorageKey, save_setting};
use crate::browser::{loader, page_url};
use faultline_scenario::words::language_tag;
use yew::prelude::*;

/// A button for each language of the site, in its own words. In a list to select from, every arrow
/// key would reload the page.
pub(super) fn view() -> Html {
    let list = gloo::utils::document().query_selector("meta[name=languages]").ok().flatten();
    let list = list.and_then(|meta| meta.get_attribute("content")).unwrap_or_default();
    let button = |entry: &str| {
        let mut parts = entry.split(',').map(str::to_owned);
        let (tag, name) = (parts.next()?, parts.next()?);
        let (lang, is_current) = (AttrValue::from(tag.clone()), tag == language_tag());
        let onclick = Callback::from(move |_: MouseEvent| choose(&tag));
        Some(html! {
            <button type="button" class="quiet-button" {lang} data-own-lang="" {onclick}
                aria-pressed={is_current.to_string()}>{ name }</button>
        })
    };
    html! {
        <>
            <p class="language-choice" role="group" aria-label={words::plain("page-language")}>
                <span>{ words::plain("page-language") }</span>
                <>{ for list.split('|').filter_map(button) }</>
            </p>
            <p class="secondary-text">{ words::plain("page-language-about") }</p>
        </>
    }
}

/// All words by which *Find* knows the choice: a reader may not understand the page as it is.
pub(super) fn keywords() -> String {
    [&words::plain("page-language-name"), " Language English Idioma Español 语言 中文"].concat()
}

/// Remembers a language, and opens the page again in it. The run is in the address.
fn choose(tag: &str) {
    let is_saved = save_setting(StorageKey::Language, tag).is_some();
    let (window, options) = (gloo::utils::window(), page_url::view_options());
    let is_framed = options.embed || window.parent().ok().flatten().as_ref() != Some(&window);
    let query = loader::query();
    // This fails only where the page may not navigate at all.
    let _ = if is_saved && !is_framed && options.language.is_none() {
        window.location().reload()
    } else {
        let others = query.trim_start_matches('?').split('&');
        let others = others.filter(|it| !it.is_empty() && !it.starts_with("lang="));
        let query = others.fold(["lang=", tag].concat(), |all, it| all + "&" + it);
        crate::browser::history::reload_with_query(&query)
            .or_else(|_| window.location().set_search(&query))
    };
}
