@param onsite.app.career.offers.OffersView.Column offer
<p class="average"><strong>${offer.average()}</strong> <span class="muted">a year on average</span></p>
<svg class="years" viewBox="0 0 ${offer.width()} 226" role="img" aria-label="${offer.chart()}">
  @for(var bar : offer.bars())
  <rect class="cash" x="${bar.x()}" y="${bar.cashY()}" width="44" height="${bar.cash()}" rx="2"/>
  @if(bar.stock() > 0)<rect class="stock" x="${bar.x()}" y="${bar.stockY()}" width="44" height="${bar.stock()}" rx="2"/>@endif
  @if(bar.missing() > 0)<rect class="missing" x="${bar.x() + 1}" y="${bar.missingY()}" width="42" height="${bar.missing()}" rx="3"/>@endif
  <text class="${bar.missing() > 0 ? "weak" : null}" x="${bar.x() + 22}" y="204">${bar.amount()}</text><text class="year" x="${bar.x() + 22}" y="221">${bar.year()}</text>
  @endfor
  <path d="M0 ${offer.lineY()}H${offer.width()}"/>
</svg>
