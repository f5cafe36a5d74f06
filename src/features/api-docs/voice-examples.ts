import { API_PREFIX } from '../../http/api/plugin.ts'

/** Builds the examples of adding items by voice, for a site at this URL. */
export function buildVoiceExamples(siteUrl: string): { addUrl: string; homeAssistant: string } {
  const addUrl = `${siteUrl}${API_PREFIX}/lists/first/add`
  const homeAssistant = `# secrets.yaml
carrinho_authorization: "Bearer carrinho_…"

# configuration.yaml
rest_command:
  carrinho_add:
    url: ${addUrl}
    method: post
    content_type: application/json
    headers:
      Authorization: !secret carrinho_authorization
      Accept-Language: en-GB
      Idempotency-Key: "{{ key }}"
    payload: '{{ {"text": text} | to_json }}'

# automations.yaml
- alias: Add to carrinho
  mode: queued
  triggers:
    - trigger: conversation
      command: "we need {item}"
  actions:
    - action: rest_command.carrinho_add
      data:
        text: "{{ trigger.slots.item }}"
        key: "{{ context.id }}"
      response_variable: result
    - set_conversation_response: >-
        {% if result.status == 200 %}The list has
        {% for item in result.content['items'] %}
        {{ item.quantity if item.quantity != 1 or item.unit }} {{ item.unit }} {{ item.name }}{{ '.' if loop.last else ',' }}
        {% endfor %}
        {% else %}That was not added.{% endif %}`
  return { addUrl, homeAssistant }
}
