# The export of an agent's clients. A row is a policy, with the whole household in it.
name: HealthSherpa
for: book
recognizedBy:
  - ffm_app_id
  - ffm_subscriber_id
  - plan_hios_id
  - policy_aor
  - last_ede_sync
  - date_effectuated
  - dmi_outstanding_count
  - applicant_count
  - spouse_applying
  - other_{n}_applying
  - other_{n}_dob
columns:
  ffm_app_id: family ID
  first_name: first name
  last_name: last name
  dob: date of birth
  applying: coverage
  phone: phone
  preferred_language: language
  address: street address
  state: state
  zip_code: ZIP code
  county: county
  issuer: insurer
  plan_name: plan name
  plan_hios_id: current plan
  effective_date: plan year
  expiration_date: end date
  policy_status: status
  gross_premium: premium
  subsidy: tax credit
  net_premium: net premium
  applicant_count: number covered
  household_size: household size
  household_income: yearly household income
  spouse_first_name: spouse first name
  spouse_last_name: spouse last name
  spouse_dob: spouse date of birth
  spouse_applying: spouse coverage
  other_{n}_first_name: dependent {n} first name
  other_{n}_last_name: dependent {n} last name
  other_{n}_dob: dependent {n} date of birth
  other_{n}_applying: dependent {n} coverage
values:
  policy_status:
    # The client has enrolled, but a document is still due.
    PendingFollowups: Active
    PendingTermination: Terminated
unused:
  - healthsherpa_id
  - healthsherpa_policy_ids
  - transaction_id
  - issuer_assigned_policy_id
  - issuer_assigned_subscriber_id
  - issuer_assigned_primary_member_id
  - ffm_subscriber_id
  - policy_aor
  - date_effectuated
  - last_submission_date
  - last_ede_sync
  - paid_through_date
  - out_of_pocket_max
  - dmi_outstanding_count
  - dmi_expired_count
  - svi_outstanding_count
  - svi_expired_count
  - followup_docs
  - spouse_ssn
  - other_{n}_ssn
