@param java.util.Optional<onsite.app.group.people.SignInPages.SingleSignOn> provider
@if(provider.isPresent())
<a class="button primary big" href="${provider.get().address()}">Continue with ${provider.get().name()}</a>
<p class="or">or with a password</p>
@endif
