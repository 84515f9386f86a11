//! What the user has typed into a form and not submitted yet. Only chunks use it.

use crate::browser::browser_storage::{Storage, local_storage, tab_storage};
use crate::browser::unsaved_work::{self, Unsaved};
use faultline_scenario::read_json;
use std::cell::RefCell;
use std::collections::BTreeMap;

const KEY: &str = "faultline-typed";
/// How many forms a storage keeps. The one that was changed longest ago makes way.
const FORMS_MAX: usize = 200;

thread_local! {
    /// The forms that the storage has refused. They last until the page is reloaded.
    static UNSAVED: RefCell<BTreeMap<String, (TypedTexts, Vec<String>)>> = RefCell::default();
}

/// Where the texts of a form are kept.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TypedTexts {
    /// Also after the tab is closed.
    InBrowser,
    InTab,
}

impl TypedTexts {
    /// The text of each field of a form; empty if nothing was kept.
    pub(crate) fn load(self, form: &str) -> Vec<String> {
        let stored = || Some(self.stored().into_iter().find(|(name, _)| name == form)?.1);
        let unsaved = UNSAVED.with_borrow(|forms| Some(forms.get(form)?.1.clone()));
        unsaved.or_else(stored).unwrap_or_default()
    }

    pub(crate) fn keep(self, form: &str, texts: &[String]) {
        // Another tab may have added a form.
        let mut forms = self.stored();
        forms.retain(|(name, _)| name != form);
        if !texts.is_empty() {
            forms.insert(0, (form.to_owned(), texts.to_vec()));
        }
        forms.truncate(FORMS_MAX);
        let json = serde_json::to_string(&forms).expect("texts can be written");
        let saved = self.storage().and_then(|storage| storage.set_item(KEY, &json).ok());
        UNSAVED.with_borrow_mut(|unsaved| {
            match saved {
                Some(()) => unsaved.remove(form),
                None => unsaved.insert(form.to_owned(), (self, texts.to_vec())),
            };
            let is_work = |(kind, texts): &(Self, Vec<String>)| {
                *kind == Self::InBrowser && texts.iter().any(|text| !text.is_empty())
            };
            unsaved_work::set(Unsaved::TypedAnswer, unsaved.values().any(is_work));
        });
    }

    pub(crate) fn forget(self, form: &str) {
        self.keep(form, &[]);
    }

    fn stored(self) -> Vec<(String, Vec<String>)> {
        let json = self.storage().and_then(|storage| storage.get_item(KEY).ok()?);
        json.and_then(|json| read_json(&json).ok()).unwrap_or_default()
    }

    fn storage(self) -> Option<Storage> {
        if self == Self::InBrowser { local_storage() } else { tab_storage() }
    }
}
