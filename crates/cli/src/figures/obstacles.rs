//! Warns of what would keep the figures of a page from its readers, as far as its files show that.

use super::pages::Page;
use super::tag::Head;
use std::fs;
use std::path::Path;
use std::time::UNIX_EPOCH;

/// The endings of the copies that a server may send in place of a page.
const COMPRESSED: [&str; 3] = ["gz", "br", "zst"];
/// The directives of a content security policy that decide about scripts. The first one that is
/// present counts, and otherwise `default-src`.
const SCRIPTS: &[&str] = &["script-src-elem", "script-src"];
const FRAMES: &[&str] = &["frame-src", "child-src"];
const IMAGES: &[&str] = &["img-src"];
const OWN_ORIGIN: &str = "'self'";

/// The obstacles in the head of a page. `site` is the URL of a hosted Faultline.
pub(super) fn in_head(page: &Page, head: &Head, site: Option<&str>) -> Vec<String> {
    let mut warnings = Vec::new();
    if !head.declares_encoding && page.blocks.iter().any(|block| !block.script.is_ascii()) {
        warnings.push(format!(
            "the page names no encoding, so a browser may garble its scripts and miss their \
             pictures; add <meta charset=\"{}\">",
            head.encoding.name().to_ascii_lowercase()
        ));
    }
    let site = site.filter(|url| url.contains("//")).unwrap_or(OWN_ORIGIN);
    let mut needs = vec![(SCRIPTS, OWN_ORIGIN), (SCRIPTS, site), (FRAMES, site), (IMAGES, "data:")];
    needs.dedup();
    for policy in &head.policies {
        let changes = needs.iter().filter_map(|(names, source)| change_for(policy, names, source));
        warnings.extend(changes.map(|change| {
            format!("its Content-Security-Policy blocks a part of each figure; write {change}")
        }));
    }
    warnings
}

/// The directive that a policy needs in order to allow a source, unless it allows it already.
fn change_for(policy: &str, names: &[&str], needed: &str) -> Option<String> {
    let directive = |name: &&str| {
        let mut all = policy.split(';').map(|it| Vec::from_iter(it.split_ascii_whitespace()));
        all.find(|words| words.first().is_some_and(|first| first.eq_ignore_ascii_case(name)))
    };
    let mut words = names.iter().find_map(directive).or_else(|| {
        let mut words = directive(&"default-src")?;
        words[0] = names[0];
        Some(words)
    })?;
    // With this, a policy ignores all hosts of scripts.
    let is_strict = names == SCRIPTS && words.contains(&"'strict-dynamic'");
    let is_listed = words[1..].iter().any(|source| allows(&source.to_ascii_lowercase(), needed));
    words.retain(|word| !["'none'", "'strict-dynamic'"].contains(word));
    words.extend((!is_listed).then_some(needed));
    (is_strict || !is_listed).then(|| words.join(" "))
}

fn allows(source: &str, needed: &str) -> bool {
    fn host(url: &str) -> &str {
        url.split_once("//").map_or(url, |(_, rest)| rest).split('/').next().unwrap_or_default()
    }
    match host(source).strip_prefix('*') {
        _ if needed == "data:" => source == needed,
        Some(ending) => host(needed).ends_with(ending),
        None => ["http:", "https:"].contains(&source) || host(source) == host(needed),
    }
}

/// A warning for each compressed copy that was made before the page got its tag.
pub(super) fn stale_copies(page: &Path, was_changed: bool) -> Vec<String> {
    let time =
        |path: &Path| fs::metadata(path).ok()?.modified().ok()?.duration_since(UNIX_EPOCH).ok();
    let warning = |ending| {
        let copy = page.with_added_extension(ending);
        let (copied, written) = (time(&copy)?, time(page)?);
        // Some compressors give a copy the time of its original, in whole seconds.
        let is_rounded = copied.subsec_nanos() == 0 && copied.as_secs() == written.as_secs();
        (was_changed || copied < written && !is_rounded).then(|| {
            format!(
                "a server may send the older {} instead, which lacks the figures; delete it, or \
                 compress the page again",
                copy.display()
            )
        })
    };
    COMPRESSED.into_iter().filter_map(warning).collect()
}
