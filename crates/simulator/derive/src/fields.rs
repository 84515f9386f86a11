//! The key `fields(…)` of messages and requests: what a value shows, and the `match` that shows it.

use crate::arguments::{Argument, is_punct};
use crate::rows::Row;
use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{quote, quote_spanned};
use syn::{Error, Fields, Result};

/// One item of `fields(…)`.
#[derive(Clone)]
pub(crate) enum Shown {
    /// A label, and the expression that gives its `Value`.
    One(Ident, TokenStream),
    /// `..iterator`: any number of pairs of a label and a `Value`.
    Many(TokenStream),
}

/// What a row shows.
pub(crate) struct RowFields {
    pub(crate) shown: Vec<Shown>,
    /// Whether it is the same for all rows of the variant.
    is_of_variant: bool,
}

impl Shown {
    pub(crate) fn list(arguments: Option<Vec<Argument>>) -> Result<Option<Vec<Self>>> {
        arguments.map(|list| list.into_iter().map(Self::of).collect()).transpose()
    }

    fn of(argument: Argument) -> Result<Self> {
        let error = argument.error("expected `field`, `label = value` or `..pairs`");
        match argument {
            Argument::Word(field) => Ok(Self::one(field.clone(), &quote!(#field))),
            Argument::Value(label, value) => Ok(Self::one(label, &value)),
            Argument::Unnamed(tokens) => match &*tokens.into_iter().collect::<Vec<TokenTree>>() {
                [one, two, pairs @ ..] if is_punct(one, '.') && is_punct(two, '.') => {
                    Ok(Self::Many(pairs.iter().cloned().collect()))
                }
                _ => Err(error),
            },
            Argument::List(..) => Err(error),
        }
    }

    /// The value may be a reference, as the fields in a `match self` are.
    fn one(label: Ident, value: &TokenStream) -> Self {
        let span = proc_macro2::Span::call_site().located_at(label.span());
        Self::One(label, quote_spanned!(span=> ::faultline_kernel::Value::from((#value).clone())))
    }
}

/// What each row shows. A single `fields` among the rows of a variant holds for all of them, and
/// without any the variant shows its own fields.
pub(crate) fn resolve<T>(
    rows: &[Row<'_, T>],
    written: impl Fn(&T) -> Option<&Vec<Shown>>,
) -> Result<Vec<RowFields>> {
    let of_row = |row: &Row<'_, T>| {
        let siblings = rows.iter().filter(|other| other.variant.name == row.variant.name);
        let lists: Vec<&Vec<Shown>> = siblings.filter_map(|other| written(&other.own)).collect();
        let error = |message| Err(Error::new(row.id.span(), message));
        let shown = match (&*lists, written(&row.own), row.variant.fields) {
            ([], _, Fields::Unnamed(_)) => {
                return error("the fields of a tuple need labels: `fields(label = _0)`");
            }
            ([], _, fields) => {
                let names = fields.iter().filter_map(|field| field.ident.clone());
                names.map(|name| Shown::one(name.clone(), &quote!(#name))).collect()
            }
            (&[shown], ..) | (_, Some(shown), _) => shown.clone(),
            (_, None, _) => return error("give `fields` to one row of a variant, or to each"),
        };
        Ok(RowFields { shown, is_of_variant: lists.len() <= 1 })
    };
    rows.iter().map(of_row).collect()
}

/// The arms of a `match self` that gives the view of each row. Variants whose code and types are
/// the same share an arm, which keeps the program small.
pub(crate) fn arms<T>(
    rows: &[Row<'_, T>],
    fields: &[RowFields],
    view: impl Fn(&Row<'_, T>, &[Shown]) -> TokenStream,
) -> TokenStream {
    let mut arms = TokenStream::new();
    let mut shared: Vec<(String, Vec<TokenStream>, TokenStream)> = Vec::new();
    let views: Vec<_> = rows.iter().zip(fields).map(|(row, it)| view(row, &it.shown)).collect();
    for (place, (row, code)) in rows.iter().zip(&views).enumerate() {
        let is_sibling = |other: &Row<'_, T>| other.variant.name == row.variant.name;
        let mut siblings = rows.iter().zip(&views).filter(|(other, _)| is_sibling(other));
        let (pattern, types) = row.variant.pattern_for(code);
        if !fields[place].is_of_variant {
            arms.extend(row.arm(code));
        } else if siblings.any(|(_, other)| other.to_string() != code.to_string()) {
            // The view has the number of the row in it.
            let test = row.when.as_ref().map(|when| {
                let path = &row.variant.path;
                quote!(if ::core::matches!(self, #path #when))
            });
            let is_last = !rows[place + 1..].iter().any(is_sibling);
            let test = test.filter(|_| !is_last);
            arms.extend(quote!(#pattern #test => #code,));
        } else if !rows[..place].iter().any(is_sibling) {
            let key = format!("{code} {types}");
            match shared.iter_mut().find(|(other, ..)| *other == key) {
                Some((_, patterns, _)) => patterns.push(pattern),
                None => shared.push((key, vec![pattern], code.clone())),
            }
        }
    }
    arms.extend(shared.iter().map(|(_, patterns, code)| quote!(#(#patterns)|* => #code,)));
    arms
}
