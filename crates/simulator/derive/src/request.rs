//! `#[derive(ProtocolRequest)]`.

use crate::arguments::Arguments;
use crate::fields::{self, Shown};
use crate::rows::{self, Attributes};
use crate::variants::{Variant, forward};
use proc_macro2::{Ident, TokenStream};
use quote::{quote, quote_spanned};
use syn::ext::IdentExt;
use syn::{DeriveInput, Error, Result};

pub(crate) fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let variants = Variant::all(input)?;
    let mut attributes = Attributes::of(input, "request")?;
    let (sample, examples) = (attributes.function("sample")?, attributes.function("examples")?);
    let operations = operations(&mut attributes)?;
    let rows = attributes.rows(&variants, read)?;
    let shown = fields::resolve(&rows, Option::as_ref)?;
    let mut kinds = Vec::new();
    for row in rows::table(&rows) {
        let place = rows.iter().position(|other| other.number == row.number).unwrap_or_default();
        let names = arguments(&shown[place].shown).map(|(name, _)| name.unraw().to_string());
        let (id, count) = (&row.id, shown[place].shown.len());
        let check = quote_spanned! {id.span()=>
            ::core::assert!(
                #count <= ::faultline_kernel::REQUEST_ARGS,
                "a request shows at most `REQUEST_ARGS` fields",
            );
        };
        let check = (count > 0).then_some(check);
        kinds.push(
            quote!({ #check ::faultline_kernel::RequestKind { id: #id, args: &[#(#names),*] } }),
        );
    }
    let arms = fields::arms(&rows, &shown, |row, shown| {
        let (number, values) = (row.number, arguments(shown).map(|(_, value)| value));
        quote!(::faultline_kernel::RequestView::new(#number, &[#(#values),*]))
    });
    let (name, samples) = (&input.ident, samples(&variants, sample, examples)?);
    Ok(quote! {
        #[automatically_derived]
        #[allow(unused_variables)]
        impl ::faultline_kernel::ProtocolRequest for #name {
            const KINDS: &'static [::faultline_kernel::RequestKind] = &[#(#kinds),*];
            #samples
            fn view(&self) -> ::faultline_kernel::RequestView {
                match self { #arms }
            }
            #operations
        }
    })
}

fn read(arguments: &mut Arguments) -> Result<Option<Vec<Shown>>> {
    let fields = Shown::list(arguments.list("fields")?)?;
    arguments.finish()?;
    match fields.iter().flatten().any(|item| matches!(item, Shown::Many(_))) {
        true => Err(arguments.error("each field of a request has a name in its sentence: no `..`")),
        false => Ok(fields),
    }
}

/// The names and values of the arguments of a request's sentence.
fn arguments(shown: &[Shown]) -> impl Iterator<Item = (&Ident, &TokenStream)> {
    shown.iter().filter_map(|item| match item {
        Shown::One(name, value) => Some((name, value)),
        Shown::Many(_) => None,
    })
}

/// The methods `sample` and `examples`.
fn samples(
    variants: &[Variant<'_>],
    sample: Option<TokenStream>,
    examples: Option<TokenStream>,
) -> Result<TokenStream> {
    let Variant { name, path, fields, .. } = &variants[0];
    let sample = match sample {
        Some(sample) => forward(&sample, &quote!(fn(u32) -> Self), &quote!(__count)),
        None if fields.is_empty() => quote!({ #path {} }),
        None => {
            let message =
                "a request with fields needs `#[request(sample = |count| …)]` on its type";
            return Err(Error::new(name.span(), message));
        }
    };
    let list = quote!(::faultline_kernel::derive_support::Vec<Self>);
    let examples = match examples {
        Some(examples) => Some(forward(&examples, &quote!(fn() -> #list), &quote!())),
        None if variants.len() > 1 && variants.iter().all(|it| it.fields.is_empty()) => {
            let paths = variants.iter().map(|variant| &variant.path);
            Some(quote!({ <#list>::from([#(#paths {}),*]) }))
        }
        None => None,
    };
    let examples = examples.map(|body| quote!(fn examples() -> #list #body));
    Ok(quote!(fn sample(__count: u32) -> Self #sample #examples))
}

/// The methods for the linearizability checker, as far as the type names functions for them.
fn operations(attributes: &mut Attributes) -> Result<TokenStream> {
    let (operation, option) =
        (quote!(::faultline_kernel::Operation), quote!(::core::option::Option));
    let mut methods = TokenStream::new();
    if let Some(function) = attributes.function("operation")? {
        let body = forward(&function, &quote!(fn(&Self) -> #option<#operation>), &quote!(self));
        methods.extend(quote!(fn operation(&self) -> #option<#operation> #body));
    }
    if let Some(function) = attributes.function("for_operation")? {
        let body = forward(&function, &quote!(fn(&#operation) -> #option<Self>), &quote!(__it));
        methods.extend(quote!(fn for_operation(__it: &#operation) -> #option<Self> #body));
    }
    if let Some(function) = attributes.function("registration")? {
        let body = forward(&function, &quote!(fn(u32) -> #option<Self>), &quote!(__client));
        methods.extend(quote!(fn registration(__client: u32) -> #option<Self> #body));
    }
    Ok(methods)
}
