@param int filled
@param int of
<svg class="boxes" viewBox="0 0 ${36 * of - 4} 20" width="${36 * of - 4}" height="20" aria-hidden="true">
  @for(int i = 0; i < of; i++)<rect class="${i < filled ? "fill" : null}" x="${36 * i}" width="32" height="20" rx="4"/>@endfor
</svg>
