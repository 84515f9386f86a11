//! The tags that name languages.

/// The modifiers of locales that name a script, or a variant that BCP 47 spells differently.
const MODIFIERS: [(&str, &str, &str); 12] = [
    ("arabic", "Arab", ""),
    ("cyrillic", "Cyrl", ""),
    ("devanagari", "Deva", ""),
    ("euro", "", ""),
    ("hebrew", "Hebr", ""),
    ("ije", "", "ijekavsk"),
    ("ijekavian", "", "ijekavsk"),
    ("ijekavianlatin", "Latn", "ijekavsk"),
    ("iqtelif", "Latn", ""),
    ("latin", "Latn", ""),
    ("quot", "", ""),
    ("roman", "Latn", ""),
];

/// The tag in BCP 47 for a tag or for a locale of gettext, `language_REGION.charset@modifier`.
/// For example, `sr_RS.UTF-8@latin` becomes `sr-Latn-RS`. The language need not exist.
#[must_use]
pub fn from_locale(locale: &str) -> String {
    let locale = locale.trim().to_ascii_lowercase();
    let (name, modifier) = locale.split_once('@').unwrap_or((&locale, ""));
    let [name, modifier] = [name, modifier].map(|it| it.split('.').next().unwrap_or_default());
    let (script, variant) = match MODIFIERS.iter().find(|(known, ..)| *known == modifier) {
        Some(&(_, script, variant)) => (script, variant),
        None if is_script(modifier) => (modifier, ""),
        None if (5..=8).contains(&modifier.len()) => ("", modifier),
        None => ("", ""),
    };
    let mut subtags = name.split(['-', '_']);
    let mut tag = subtags.next().unwrap_or_default().to_owned();
    let script = if subtags.clone().any(is_script) { "" } else { script };
    for subtag in [script].into_iter().chain(subtags).chain([variant]) {
        let capitals = match subtag.len() {
            0 => continue,
            2 => 2,
            _ => usize::from(is_script(subtag)),
        };
        tag.extend(["-", &subtag[..capitals].to_ascii_uppercase(), &subtag[capitals..]]);
    }
    tag
}

fn is_script(subtag: &str) -> bool {
    subtag.len() == 4 && subtag.bytes().all(|byte| byte.is_ascii_alphabetic())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compile::plurals;

    #[test]
    fn a_locale_becomes_the_tag_of_a_known_language() {
        for (locale, tag) in [
            ("sr@latin", "sr-Latn"),
            ("sr@Latn", "sr-Latn"),
            ("sr_RS.UTF-8@latin", "sr-Latn-RS"),
            ("sr_Latn@latin", "sr-Latn"),
            ("sr@ijekavianlatin", "sr-Latn-ijekavsk"),
            ("uz@cyrillic", "uz-Cyrl"),
            ("pt_BR.UTF-8", "pt-BR"),
            ("de_DE@euro", "de-DE"),
            ("ca_ES@valencia", "ca-ES-valencia"),
            (" ZH_hant_tw ", "zh-Hant-TW"),
            ("es_419", "es-419"),
            ("tt@iqtelif", "tt-Latn"),
            ("oc", "oc"),
            ("mhr", "mhr"),
        ] {
            assert_eq!(from_locale(locale), tag);
            assert!(plurals(tag).is_ok(), "{tag}");
        }
        for locale in ["", "xx", "xx_Latn", "cn", "French", "../fr", "fr@<b>é"] {
            assert!(plurals(&from_locale(locale)).is_err(), "{locale}");
        }
    }
}
