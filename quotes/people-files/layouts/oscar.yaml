# The export of a broker's book. A row is a policy, with only the subscriber's date of birth, and no income.
name: Oscar
for: book
recognizedBy:
  - Account creation status
  - Renewal enrollment type
  - Renewal premium amount
  - Renewal APTC subsidy
  - ICHRA member
  - Estimated FPL
columns:
  Member ID: ID
  Member name: name
  Date of birth: date of birth
  Phone number: phone
  # It ends in the ZIP code, which has no column of its own.
  Mailing address: street address
  State: state
  Plan: plan name
  Premium amount: net premium
  APTC subsidy: tax credit
  Lives: number covered
  Coverage start date: plan year
  Coverage end date: end date
  Policy status: status
  Renewal enrollment type: renewal enrollment type
  Renewal plan: renewal plan
  Renewal premium amount: renewal premium amount
unused:
  - Account creation status
  - Enrollment type
  - Renewal APTC subsidy
  - Renewal date
  - Estimated FPL
