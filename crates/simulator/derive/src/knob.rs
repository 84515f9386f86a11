//! One attribute `#[knob(…)]`: what it declares, and how its value is read.

use crate::arguments::{Arguments, array, is_punct};
use proc_macro2::{Ident, Span, TokenStream, TokenTree};
use quote::{quote, quote_spanned};
use syn::ext::IdentExt;
use syn::spanned::Spanned;
use syn::{Error, LitBool, LitInt, LitStr, Result, Type};

/// What a knob holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Count,
    Millis,
    Switch,
    Choice,
}

/// A knob. Its values are expressions that can be cast to `u64`.
pub(crate) struct Knob<'a> {
    pub(crate) id: LitStr,
    kind: Kind,
    /// The type of its field, unless that is computed.
    field_type: Option<&'a Type>,
    min: TokenStream,
    max: TokenStream,
    default: TokenStream,
    max_in_swarm: Option<TokenStream>,
    breaks: Option<TokenStream>,
    /// The names of a choice, if they are not those of its enum.
    names: Option<Vec<TokenStream>>,
    random: Vec<TokenStream>,
    extreme: Vec<TokenStream>,
}

impl<'a> Knob<'a> {
    pub(crate) fn read(
        arguments: &mut Arguments,
        field: &Ident,
        field_type: Option<&'a Type>,
    ) -> Result<Self> {
        let word = arguments.one_of(&["count", "millis", "switch", "choice"])?;
        let (id, range) = (arguments.text("id")?, arguments.unnamed());
        let (default, breaks) = (arguments.value("default")?, arguments.value("breaks")?);
        let max_in_swarm = arguments.value("max_in_swarm")?;
        let mut list = |key| arguments.value(key)?.map(array).transpose();
        let (names, random, extreme) = (list("names")?, list("random")?, list("extreme")?);
        arguments.finish()?;
        let kind = match (word.map(|word| word.to_string()).as_deref(), &breaks) {
            (Some("switch"), _) | (None, Some(_)) => Kind::Switch,
            (_, Some(_)) => return Err(arguments.error("only a switch `breaks` a property")),
            (Some("count"), _) => Kind::Count,
            (Some("millis"), _) => Kind::Millis,
            (Some(_), _) => Kind::Choice,
            (None, None) => {
                return Err(arguments.error("expected `count`, `millis`, `switch` or `choice`"));
            }
        };
        let is_number = matches!(kind, Kind::Count | Kind::Millis);
        let (min, max) = match (range, kind, field_type) {
            (Some(range), ..) if is_number => ends(range)?,
            (None, Kind::Switch, _) => (quote!(0), quote!(1)),
            (None, Kind::Choice, Some(choice)) => {
                (quote!(0), quote!(<#choice as ::faultline_kernel::Choice>::NAMES.len() - 1))
            }
            (_, Kind::Choice, None) => return Err(arguments.error("a choice is not computed")),
            (Some(range), ..) => {
                return Err(Error::new_spanned(range, "only a number has a range"));
            }
            (None, ..) => return Err(arguments.error("a number needs a range such as `1..=9`")),
        };
        let mistakes = [
            (is_number && default.is_none(), "a number needs `default`"),
            (!is_number && max_in_swarm.is_some(), "only a number has `max_in_swarm`"),
            (kind != Kind::Choice && names.is_some(), "only a choice has `names`"),
        ];
        if let Some((_, message)) = mistakes.iter().find(|(is_made, _)| *is_made) {
            return Err(arguments.error(message));
        }
        // The values of a choice are the names of its variants.
        let value = |value: TokenStream| match field_type.filter(|_| kind == Kind::Choice) {
            Some(choice) => syn::parse2(value).map(|variant: Ident| quote!(<#choice>::#variant)),
            None => Ok(value),
        };
        let values = |list: Option<Vec<_>>| list.into_iter().flatten().map(value).collect();
        let (random, extreme): (Result<_>, Result<_>) = (values(random), values(extreme));
        let (random, extreme) = (random?, extreme?);
        let default = default.map(value).transpose()?.unwrap_or_else(|| quote!(0));
        let id = checked_id(id, field, kind)?;
        Ok(Self {
            id,
            kind,
            field_type,
            min,
            max,
            default,
            max_in_swarm,
            breaks,
            names,
            random,
            extreme,
        })
    }

    /// The variable that has its value in a computed field.
    pub(crate) fn variable(&self) -> Ident {
        Ident::new(&self.id.value(), self.id.span())
    }

    /// Whether its field is computed, so that only an expression can use its value.
    pub(crate) fn is_computed(&self) -> bool {
        self.field_type.is_none()
    }

    /// The expression that makes the value of its field from a `u64`.
    pub(crate) fn field_value(&self, number: &TokenStream) -> TokenStream {
        self.convert(self.field_type.map(|it| quote!(#it)), number)
    }

    /// The expression that makes the value of its variable from a `u64`.
    pub(crate) fn variable_value(&self, number: &TokenStream) -> TokenStream {
        self.convert(None, number)
    }

    fn convert(&self, to: Option<TokenStream>, number: &TokenStream) -> TokenStream {
        let (kernel, choice) = (quote!(::faultline_kernel), self.field_type);
        match self.kind {
            Kind::Count => {
                let to = to.unwrap_or_else(|| quote!(u32));
                quote!(<#to as #kernel::derive_support::FromCount>::from_count(#number))
            }
            Kind::Millis => {
                let to = to.unwrap_or_else(|| quote!(#kernel::Span));
                quote!(<#to as #kernel::derive_support::FromMillis>::from_millis(#number))
            }
            Kind::Switch => quote!(#number != 0),
            Kind::Choice => quote!(<#choice as #kernel::Choice>::from_number(#number)),
        }
    }

    /// Its `KnobDeclaration`.
    pub(crate) fn declaration(&self) -> TokenStream {
        let Self { id, min, max, default, random, extreme, .. } = self;
        let unit = match self.kind {
            Kind::Count | Kind::Choice => quote!(Count),
            Kind::Millis => quote!(Millis),
            Kind::Switch => quote!(Switch),
        };
        let breaks = self.breaks.as_ref().map_or(quote!(None), |property| quote!(Some(#property)));
        let names = match (&self.names, self.field_type.filter(|_| self.kind == Kind::Choice)) {
            (Some(names), _) => quote!(&[#(#names),*]),
            (None, Some(choice)) => quote!(<#choice as ::faultline_kernel::Choice>::NAMES),
            (None, None) => quote!(&[]),
        };
        let max_in_swarm = self.max_in_swarm.as_ref().unwrap_or(max);
        quote!(::faultline_kernel::derive_support::KnobDeclaration {
            knob: ::faultline_kernel::Knob {
                id: #id,
                unit: ::faultline_kernel::Unit::#unit,
                min: (#min) as u64,
                default: (#default) as u64,
                max: (#max) as u64,
                max_in_swarm: (#max_in_swarm) as u64,
                breaks: ::core::option::Option::#breaks,
            },
            names: #names,
            random: &[#((#random) as u64),*],
            extreme: &[#((#extreme) as u64),*],
        })
    }

    /// Checks its values against its range. Where constants are involved, it returns assertions
    /// for the compiler.
    pub(crate) fn check(&self) -> Result<TokenStream> {
        let (id, Self { min, max, .. }) = (self.id.value(), self);
        let mut assertions = TokenStream::new();
        if let Some(names) = &self.names {
            let (count, message) = (names.len(), format!("`{id}` needs a name for each variant"));
            assertions.extend(assertion(self.id.span(), &quote!(#count == #max + 1), &message));
        }
        let values = [("the default", &self.default)].into_iter();
        let values = values.chain(self.random.iter().map(|value| ("a random value", value)));
        let values = values.chain(self.extreme.iter().map(|value| ("an extreme value", value)));
        for (what, value) in values.filter(|_| self.kind != Kind::Choice) {
            let message = format!("{what} of `{id}` is outside its range");
            assertions.extend(at_most(min, value, value.span(), &message)?);
            assertions.extend(at_most(value, max, value.span(), &message)?);
        }
        if let Some(larger) = &self.max_in_swarm {
            let message = format!("`max_in_swarm` of `{id}` is below its maximum");
            assertions.extend(at_most(max, larger, larger.span(), &message)?);
        }
        let largest = self.max_in_swarm.as_ref().unwrap_or(max);
        if self.kind == Kind::Count && literal(largest).is_none_or(|it| it > u8::MAX.into()) {
            let to = self.field_type.map_or(quote!(u32), |it| quote!(#it));
            let limit = quote!(<#to as ::faultline_kernel::derive_support::FromCount>::MAX);
            let message = format!("the range of `{id}` does not fit its type");
            assertions.extend(at_most(largest, &limit, largest.span(), &message)?);
        }
        Ok(assertions)
    }
}

/// The id that is written, or else the name of the field with the unit.
fn checked_id(written: Option<LitStr>, field: &Ident, kind: Kind) -> Result<LitStr> {
    let unit = if kind == Kind::Millis { "_ms" } else { "" };
    let id =
        written.unwrap_or_else(|| LitStr::new(&format!("{}{unit}", field.unraw()), field.span()));
    let text = id.value();
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_';
    if !text.starts_with(|c: char| c.is_ascii_lowercase()) || !text.chars().all(is_allowed) {
        return Err(Error::new(id.span(), "the id of a knob is a name in snake case"));
    }
    match text.ends_with("_ms") == (kind == Kind::Millis) {
        true => Ok(id),
        false => {
            Err(Error::new(id.span(), "an id ends with `_ms` exactly if the knob is `millis`"))
        }
    }
}

/// The ends of `min..=max`.
fn ends(range: TokenStream) -> Result<(TokenStream, TokenStream)> {
    let tokens: Vec<TokenTree> = range.clone().into_iter().collect();
    let is_operator =
        |three: &[TokenTree]| three.iter().zip("..=".chars()).all(|(a, b)| is_punct(a, b));
    match tokens.windows(3).position(is_operator) {
        Some(at) if at > 0 && at + 3 < tokens.len() => {
            Ok((tokens[..at].iter().cloned().collect(), tokens[at + 3..].iter().cloned().collect()))
        }
        _ => Err(Error::new_spanned(range, "expected a range with both ends, such as `1..=9`")),
    }
}

fn literal(tokens: &TokenStream) -> Option<u64> {
    let number = syn::parse2::<LitInt>(tokens.clone()).and_then(|it| it.base10_parse());
    number.or_else(|_| syn::parse2::<LitBool>(tokens.clone()).map(|it| it.value.into())).ok()
}

/// Checks `low <= high` at once if it can, and otherwise returns an assertion.
fn at_most(
    low: &TokenStream,
    high: &TokenStream,
    span: Span,
    message: &str,
) -> Result<TokenStream> {
    match (literal(low), literal(high)) {
        (Some(low), Some(high)) if low > high => Err(Error::new(span, message)),
        (Some(0), _) | (Some(_), Some(_)) => Ok(TokenStream::new()),
        _ => Ok(assertion(span, &quote!(((#low) as u64) <= ((#high) as u64)), message)),
    }
}

/// An assertion that the compiler reports at this place.
pub(crate) fn assertion(span: Span, condition: &TokenStream, message: &str) -> TokenStream {
    quote_spanned!(Span::call_site().located_at(span)=> ::core::assert!(#condition, #message);)
}
